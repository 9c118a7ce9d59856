/** Confirms an invitation. Its link is shown only on request, because that is a security event. */
import { Button, CopyButton, Group, Stack, Text, TextInput } from '@mantine/core';
import type { Invitation } from '@perennial/client/client';
import { setupMessages } from '@perennial/messages/platform/setup';
import { IconCheck, IconCopy } from '@tabler/icons-react';
import { useMutation } from '@tanstack/react-query';
import { useMessages } from '../../../i18n/hooks.ts';
import { useInstant } from '../../../parts/instant.tsx';
import { invite } from './queries.ts';

const ShownLink = ({ url = '', expiresAt }: Invitation) => {
  const s = useMessages(setupMessages);
  const instant = useInstant();
  return (
    <>
      <Group align="flex-end" gap="xs">
        <TextInput
          flex={1}
          readOnly
          autoFocus
          label={s('invite.link')}
          value={url}
          onFocus={({ currentTarget }) => currentTarget.select()}
        />
        <CopyButton value={url}>
          {({ copied, copy }) => (
            <Button
              variant="default"
              onClick={copy}
              leftSection={copied ? <IconCheck size={16} /> : <IconCopy size={16} stroke={1.75} />}
            >
              {s(copied ? 'invite.copied' : 'invite.copy')}
            </Button>
          )}
        </CopyButton>
      </Group>
      <Text size="xs" c="dimmed">
        {s('invite.linkHint', { time: instant(expiresAt) })}
      </Text>
    </>
  );
};

type Props = { invitation: Invitation; onDone: () => void };

export const InvitationLink = ({ invitation: { person, email }, onDone }: Props) => {
  const s = useMessages(setupMessages);
  // Only a hash of the mailed link is stored, so this replaces it.
  const show = useMutation({
    mutationFn: () => invite(person, { email, reason: s('invite.showReason'), showLink: true }),
  });
  return (
    <Stack>
      <Text size="sm" role="status">
        {s('invite.sent', { email })}
      </Text>
      {show.data ? (
        <ShownLink {...show.data} />
      ) : (
        <Text size="xs" c="dimmed">
          {s('invite.showHint')}
        </Text>
      )}
      {show.error ? (
        <Text size="sm" c="red" role="alert">
          {show.error.message}
        </Text>
      ) : null}
      <Group justify="flex-end">
        {show.data ? null : (
          <Button variant="default" loading={show.isPending} onClick={() => show.mutate()}>
            {s('invite.show')}
          </Button>
        )}
        <Button autoFocus onClick={onDone}>
          {s('field.done')}
        </Button>
      </Group>
    </Stack>
  );
};
