import {
  commonSettings,
  consoleUrl,
  defineEnv,
  intakeUrl,
  masterKeySetting,
  storeSettings,
  webhookSetting,
} from '@perennial/service-kit/env';
import { proxySettings } from '@perennial/service-kit/proxy-settings';
import { z } from 'zod';

export const settings = {
  ...commonSettings(4200),
  ...proxySettings,
  ...storeSettings,
  ...masterKeySetting,
  ...webhookSetting,
  SMTP_URL: z
    .url({
      protocol: /^smtps?$/,
      message: 'needs the mail server, smtp://user:password@host:port',
    })
    .describe('Mail server: `smtp://user:password@host:587`, or `smtps://` for implicit TLS.'),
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
      'Reply-To of the vendors that have no mail channel. `+{token}` stands for the reply token. Default: the address of `MAIL_FROM` with `+{token}`.',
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
