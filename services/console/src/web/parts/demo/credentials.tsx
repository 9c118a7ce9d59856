import { Button, Stack, Text } from '@mantine/core';
import { demoMessages } from '@perennial/messages/platform/demo';
import { useMutation } from '@tanstack/react-query';
import { useMessages } from '../../i18n/hooks.ts';
import { callDemo, useTour } from './queries.ts';

/** As a password manager does, so that the form needs no knowledge of the demo. */
const fillIn = (form: HTMLFormElement | null, autocomplete: string, value: string): void => {
  const input = form?.querySelector<HTMLInputElement>(`input[autocomplete=${autocomplete}]`);
  // React ignores an input event after an assignment to `value`.
  input?.setRangeText(value, 0, input.value.length);
  input?.dispatchEvent(new Event('input', { bubbles: true }));
};

export const Credentials = () => {
  const d = useMessages(demoMessages);
  const fill = useMutation({
    mutationFn: async (form: HTMLFormElement | null) => {
      const { password, totp } = await callDemo<{ password: string; totp: string }>('POST', 'credentials');
      fillIn(form, 'current-password', password);
      fillIn(form, 'one-time-code', totp);
    },
  });
  if (!useTour()) return null;
  return (
    <Stack gap={4} mt="xs">
      <Button
        variant="light"
        loading={fill.isPending}
        onClick={({ currentTarget }) => fill.mutate(currentTarget.form)}
      >
        {d('fill')}
      </Button>
      <Text size="xs" c={fill.error ? 'red' : 'dimmed'} role="status">
        {fill.isPending ? d('waiting') : fill.error?.message}
      </Text>
    </Stack>
  );
};
