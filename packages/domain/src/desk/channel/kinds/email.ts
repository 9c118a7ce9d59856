import { z } from 'zod';
import { rule } from '../../../input/rule.ts';
import { credential, defineKind } from '../kind.ts';
import { mailPresets, mailProviders, needsDirectory, presetTokenUrl } from '../mail-providers.ts';

const hostName = z
  .string()
  .trim()
  .toLowerCase()
  .max(253)
  .regex(/^[\w.-]+$/, rule('email.host'));
const word = z.string().trim().min(1).max(500);

const mailbox = (plusAddressing: boolean) => ({
  /** What customers write to, and the Reply-To of outgoing mail. */
  address: z.email(rule('input.email')).max(254).toLowerCase(),
  /** Whether mail to `name+anything@domain` arrives too. NetEase and Tencent reject it. */
  plusAddressing: z.boolean().default(plusAddressing),
  /** The receiving servers whose Authentication-Results header is believed. */
  trustedServers: z.array(hostName).max(20).default([]),
});

const imapFields = defineKind(
  'imap',
  {
    ...mailbox(false),
    /** Supplies the settings that are left out; see `withPreset`. */
    provider: z.enum(mailProviders).optional(),
    host: hostName.optional(),
    port: z.int().min(1).max(65_535).default(993),
    security: z.enum(['tls', 'starttls', 'none']).default('tls'),
    /** Default: the address. */
    user: word.optional(),
    folder: word.default('INBOX'),
    /** Without it, mail that was there before the first connection is left alone. */
    importSince: z.iso.date().optional(),
    /** Set for OAuth2, in place of a password. */
    tokenUrl: z
      .url({ protocol: /^https?$/ })
      .max(500)
      .optional(),
    /** The Microsoft Entra directory (tenant) ID. */
    directoryId: word.optional(),
    clientId: word.optional(),
    scope: word.optional(),
  },
  {
    password: credential.optional(),
    clientSecret: credential.optional(),
    refreshToken: credential.optional(),
  },
);

export const imapKind = {
  ...imapFields,
  settings: imapFields.settings
    .refine(({ provider, host }) => provider || host, { path: ['host'], ...rule('email.noHost') })
    .refine(({ provider, directoryId, tokenUrl }) => !needsDirectory(provider) || directoryId || tokenUrl, {
      path: ['directoryId'],
      ...rule('email.noDirectory'),
    }),
};

type ImapSettings = z.infer<typeof imapKind.settings>;

/** The settings in effect: the channel's own, completed by those of its provider. */
export const withPreset = (settings: ImapSettings): ImapSettings => {
  const { provider, address, host, trustedServers, clientId, directoryId, tokenUrl, scope } = settings;
  if (!provider) return settings;
  const preset = mailPresets[provider];
  return {
    ...settings,
    host: host ?? preset.freeMailHosts?.[address.slice(address.indexOf('@') + 1)] ?? preset.imapHost,
    trustedServers: trustedServers.length > 0 ? trustedServers : preset.trustedServers,
    tokenUrl: tokenUrl ?? (clientId && presetTokenUrl(preset, directoryId)),
    scope: scope ?? preset.oauth?.scope,
  };
};

/** A mail server or service that posts each mail to `/v1/inbound/email`, with an API key of this channel. */
export const emailGatewayKind = defineKind('email-gateway', mailbox(true), {});

/** A file of 25 MiB, the largest attachment, is 34.3 MiB in a mail. */
export const maxMailBytes = 35 * 1024 * 1024;
