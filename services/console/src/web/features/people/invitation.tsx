/** A new invitation's link, for an administrator who has to pass it on without a mail server. */
import { Button, CopyButton, Group, Stack, Text, TextInput } from '@mantine/core';
import type { Invitation } from '@perennial/client/client';
import { setupMessages } from '@perennial/messages/setup';
import { IconCheck, IconCopy } from '@tabler/icons-react';
import { useMessages } from '../../i18n/hooks.ts';
import { useInstant } from '../../parts/instant.tsx';

type Props = { invitation: Invitation; onDone: () => void };

export const InvitationLink = ({ invitation: { email, url = '', expiresAt }, onDone }: Props) => {
  const s = useMessages(setupMessages);
  const instant = useInstant();
  return (
    <Stack>
      <Text size="sm" role="status">
        {s('invite.sent', { email })}
      </Text>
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
      <Group justify="flex-end">
        <Button onClick={onDone}>{s('field.done')}</Button>
      </Group>
    </Stack>
  );
};
