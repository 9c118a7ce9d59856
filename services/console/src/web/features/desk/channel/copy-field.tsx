import { ActionIcon, CopyButton, TextInput } from '@mantine/core';
import { inboundMessages } from '@perennial/messages/desk/inbound';
import { IconCheck, IconCopy } from '@tabler/icons-react';
import { useMessages } from '../../../i18n/hooks.ts';

/** A URL or token that must be entered in another system. */
export const CopyField = ({ label, hint, value }: { label: string; hint?: string; value: string }) => {
  const s = useMessages(inboundMessages);
  return (
    <TextInput
      readOnly
      label={label}
      value={value}
      description={hint}
      styles={{ input: { fontFamily: 'var(--mantine-font-family-monospace)', fontSize: 12 } }}
      rightSection={
        <CopyButton value={value}>
          {({ copied, copy }) => (
            <ActionIcon
              variant="subtle"
              color="gray"
              onClick={copy}
              aria-label={s('channels.copy', { label })}
            >
              {copied ? (
                <IconCheck size={16} aria-hidden />
              ) : (
                <IconCopy size={16} stroke={1.75} aria-hidden />
              )}
            </ActionIcon>
          )}
        </CopyButton>
      }
    />
  );
};

export const randomToken = (): string =>
  [...crypto.getRandomValues(new Uint8Array(24))].map((byte) => byte.toString(16).padStart(2, '0')).join('');
