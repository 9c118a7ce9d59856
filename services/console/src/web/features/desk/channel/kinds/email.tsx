import { Group, Stack, Text } from '@mantine/core';
import { mailProviders, needsDirectory } from '@perennial/domain/desk/channel/mail-providers';
import { emailMessages } from '@perennial/messages/desk/email';
import { api } from '../../../../api/client.ts';
import { useMessages, useT } from '../../../../i18n/hooks.ts';
import { DialogButton } from '../../../../parts/form/dialog-button.tsx';
import type { Codec, Field, Values } from '../../../../parts/form/fields.ts';
import { Secret } from '../../../../parts/secret.tsx';
import { CopyField } from '../copy-field.tsx';
import type { Channel, KindView } from '../kind.ts';

const [optional, half] = [true, true] as const;

const names: Codec = {
  read: (value) => (Array.isArray(value) ? value.join(', ') : ''),
  write: (text) => text.split(/[\s,，;；]+/).filter(Boolean),
};

const providerOf = (values: Values): string => values['settings.provider'] ?? '';
const isMicrosoft = (values: Values): boolean => needsDirectory(providerOf(values));
const needsOAuth = (values: Values): boolean => isMicrosoft(values) || Boolean(values['settings.tokenUrl']);
const offersOAuth = (values: Values): boolean => needsOAuth(values) || providerOf(values) === 'gmail';

/** Hides what a provider's preset supplies, unless the channel has its own value. */
const withoutPreset =
  (name: string, usual = '') =>
  (values: Values): boolean =>
    !providerOf(values) || (values[`settings.${name}`] ?? '') !== usual;

const summary = ({ settings }: Channel): string => `${settings.address}`;

const useMailFields = (plusAddressing: boolean): [address: Field, ...options: Field[]] => {
  const s = useMessages(emailMessages);
  return [
    { kind: 'email', name: 'settings.address', label: s('mailbox.address'), hint: s('mailbox.addressHint') },
    {
      kind: 'line',
      name: 'settings.trustedServers',
      label: s('mailbox.trusted'),
      hint: s('mailbox.trustedHint'),
      placeholder: 'mx.example.com',
      codec: names,
      optional,
    },
    {
      kind: 'flag',
      name: 'settings.plusAddressing',
      label: s('mailbox.plus'),
      hint: s('mailbox.plusHint'),
      initially: plusAddressing ? 'true' : '',
    },
  ];
};

export const useImapKind = (): KindView => {
  const s = useMessages(emailMessages);
  const [address, ...options] = useMailFields(false);
  const security = [
    { value: 'tls', label: 'TLS' },
    { value: 'starttls', label: 'STARTTLS' },
    { value: 'none', label: s('mailbox.security.none') },
  ];
  return {
    label: s('mailbox.imap.kind'),
    about: s('mailbox.imap.about'),
    summary,
    fields: () => [
      address,
      {
        kind: 'pick',
        name: 'settings.provider',
        label: s('mailbox.provider'),
        hint: s('mailbox.providerHint'),
        choices: mailProviders.map((value) => ({ value, label: s(`mailbox.provider.${value}`) })),
        optional,
      },
      {
        kind: 'line',
        name: 'settings.host',
        label: s('mailbox.host'),
        placeholder: 'imap.example.com',
        when: withoutPreset('host'),
        half,
      },
      {
        kind: 'number',
        name: 'settings.port',
        label: s('mailbox.port'),
        initially: '993',
        when: withoutPreset('port', '993'),
        half,
      },
      {
        kind: 'pick',
        name: 'settings.security',
        label: s('mailbox.security'),
        choices: security,
        initially: 'tls',
        when: withoutPreset('security', 'tls'),
        half,
      },
      {
        kind: 'line',
        name: 'settings.user',
        label: s('mailbox.user'),
        hint: s('mailbox.userHint'),
        optional,
        half,
      },
      {
        kind: 'secret',
        name: 'credentials.password',
        label: s('mailbox.password'),
        hint: s('mailbox.passwordHint'),
        optional,
        when: (values) => !needsOAuth(values),
      },
      {
        kind: 'line',
        name: 'settings.tokenUrl',
        label: s('mailbox.tokenUrl'),
        hint: s('mailbox.tokenUrlHint'),
        optional,
        when: withoutPreset('tokenUrl'),
      },
      {
        kind: 'line',
        name: 'settings.directoryId',
        label: s('mailbox.directoryId'),
        when: isMicrosoft,
        half,
      },
      {
        kind: 'line',
        name: 'settings.clientId',
        label: s('mailbox.clientId'),
        optional: (values) => !needsOAuth(values),
        when: offersOAuth,
        half,
      },
      { kind: 'line', name: 'settings.scope', label: s('mailbox.scope'), optional, when: offersOAuth, half },
      {
        kind: 'secret',
        name: 'credentials.clientSecret',
        label: s('mailbox.clientSecret'),
        optional,
        when: offersOAuth,
        half,
      },
      {
        kind: 'secret',
        name: 'credentials.refreshToken',
        label: s('mailbox.refreshToken'),
        optional,
        when: offersOAuth,
        half,
      },
      { kind: 'heading', name: 'options', label: s('mailbox.options') },
      { kind: 'line', name: 'settings.folder', label: s('mailbox.folder'), initially: 'INBOX', half },
      { kind: 'date', name: 'settings.importSince', label: s('mailbox.importSince'), optional, half },
      ...options,
    ],
  };
};

const GatewayAccess = ({ channel: { id, name } }: { channel: Channel }) => {
  const t = useT();
  const s = useMessages(emailMessages);
  return (
    <Stack gap="xs">
      <CopyField
        label={s('mailbox.url')}
        hint={s('mailbox.urlHint')}
        value={`${location.origin}/v1/inbound/email`}
      />
      <Group>
        <DialogButton
          label={t('apiKey.create')}
          intro={<Text size="sm">{s('mailbox.keyHint')}</Text>}
          form={{
            fields: [],
            bodyOf: () => ({ expiresAt: new Date(Date.now() + 365 * 86_400_000).toISOString() }),
          }}
          send={(body) => api.post('/v1/keys', { body: { ...body, name, role: 'agent', channel: id } })}
          answer={({ secret }) => <Secret secret={secret} />}
          changes={['admin', 'keys']}
        />
      </Group>
    </Stack>
  );
};

export const useEmailGatewayKind = (): KindView => {
  const s = useMessages(emailMessages);
  const fields = useMailFields(true);
  return {
    label: s('mailbox.gateway.kind'),
    about: s('mailbox.gateway.about'),
    summary,
    fields: () => fields,
    extra: (channel) => <GatewayAccess channel={channel} />,
  };
};
