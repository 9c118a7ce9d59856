import { parseSmtpUrl } from '@perennial/channels/email/smtp-url';
import {
  commonSettings,
  consoleUrl,
  defineEnv,
  intakeUrl,
  masterKeySetting,
  outboundProxySettings,
  pollSettings,
  storeSettings,
  webhookSetting,
} from '@perennial/service-kit/env';
import { proxySettings } from '@perennial/service-kit/proxy-settings';
import { z } from 'zod';

export const smtpUrl = z.url({
  protocol: /^smtps?$/,
  message: 'needs the mail server, smtp://user:password@host:port',
});

export const settings = {
  ...commonSettings(4200),
  ...proxySettings,
  ...storeSettings,
  ...masterKeySetting,
  ...webhookSetting,
  ...outboundProxySettings,
  ...pollSettings,
  SMTP_URL: smtpUrl
    .superRefine((url, context) => {
      try {
        parseSmtpUrl(url);
      } catch (error) {
        context.addIssue(error instanceof Error ? error.message : String(error));
      }
    })
    .describe(
      'Mail server: `smtp://user:password@host:587`, or `smtps://` for implicit TLS. A login or a public host always needs TLS. For OAuth2, see docs/service-desk/email-providers.md.',
    ),
  SMTP_MAX_PER_MINUTE: z
    .string()
    .regex(/^[1-9]\d{0,4}$/, 'needs a whole number from 1 to 99999')
    .transform(Number)
    .optional()
    .describe(
      'Mails that each notification process sends in any minute. Further ones wait, except pages. Default: no limit.',
    ),
  MAIL_FROM: z
    .string()
    .default('Perennial 常年 <no-reply@perennial.example>')
    .describe(
      'Sender of all mails. Set it to an address that your mail server may send from. The name of a vendor replaces the name in it.',
    ),
  MAIL_REPLY_TO: z
    .string()
    .regex(
      /^[\w.-]+(\+\{token\})?@[\w.-]+$/,
      'needs an address, such as support@example.com or support+{token}@example.com',
    )
    .optional()
    .describe(
      'Reply-To of the vendors that have no mail channel. `+{token}` stands for the reply token. Default: the address of `MAIL_FROM`.',
    ),
  DEAD_MANS_SWITCH_URL: z
    .url({
      protocol: /^https?$/,
      error: 'needs the URL of a heartbeat monitor, such as https://monitor.example/ping/KEY',
    })
    .refine(
      (url) => !/^https?:\/\/[^/]*@/i.test(url),
      'must not hold a user or password; put the key in the path or query',
    )
    .optional()
    .describe(
      'URL of an outside heartbeat monitor. It gets a GET every 30 s while intake, the worker, Temporal, the store and the dispatcher all work.',
    ),
  CONSOLE_URL: consoleUrl,
  INTAKE_URL: intakeUrl,
};

export const readSettings = () => defineEnv(settings);
