import { Button, Stack, Text } from '@mantine/core';
import { automationPages } from '@perennial/features/desk/automation/messages';
import { useMutation } from '@tanstack/react-query';
import { postDynamicForm } from '../../../api/client.ts';
import { useMessages } from '../../../i18n/hooks.ts';
import type { Json } from '../../../parts/form/bind.ts';
import { Refusal } from '../../../parts/form/form.tsx';
import { TextLink } from '../../../parts/links.tsx';

const shownTickets = 8;

export const RulePreview = ({ body }: { body: Json }) => {
  const s = useMessages(automationPages);
  const { mutate, data, error, isPending } = useMutation({
    mutationFn: () => postDynamicForm('/v1/ticket-rules/preview', { body }),
  });
  return (
    <Stack gap={6} align="flex-start">
      <Button size="xs" variant="default" loading={isPending} onClick={() => mutate()}>
        {s('rule.preview')}
      </Button>
      {error ? <Refusal error={error} /> : null}
      {data ? (
        <Text size="xs" c="dimmed" role="status">
          {s('rule.previewed', { matched: data.items.length, examined: data.examined })}
        </Text>
      ) : null}
      {data?.items.slice(0, shownTickets).map(({ no, title }) => (
        <TextLink
          key={no}
          to="/tickets/$no"
          params={{ no }}
          target="_blank"
          size="sm"
          lineClamp={1}
          translate="no"
        >
          {no} {title}
        </TextLink>
      ))}
    </Stack>
  );
};
