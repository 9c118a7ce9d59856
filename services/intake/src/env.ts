import { homedir } from 'node:os';
import { join } from 'node:path';
import {
  chromiumPath,
  commonSettings,
  consoleUrl,
  defineEnv,
  intakeUrl,
  masterKeySetting,
  outboundProxySettings,
  pollSettings,
  sealerSetting,
  siteSetting,
  storeSettings,
  temporalSettings,
  temporalUiUrl,
  webhookSetting,
} from '@perennial/service-kit/env';
import { proxySettings } from '@perennial/service-kit/proxy-settings';
import { z } from 'zod';

export const settings = {
  ...commonSettings(4100),
  ...proxySettings,
  ...storeSettings,
  ...temporalSettings,
  ...masterKeySetting,
  ...webhookSetting,
  ...outboundProxySettings,
  ...pollSettings,
  ...siteSetting,
  ...sealerSetting,
  CHROMIUM_PATH: chromiumPath,
  INTAKE_URL: intakeUrl,
  CONSOLE_URL: consoleUrl,
  AUTH_SECRET: z
    .string({ error: 'needs a random text of at least 32 characters, the same in every process of intake' })
    .min(32, 'needs a random text of at least 32 characters')
    .describe(
      'Signs session cookies and encrypts TOTP secrets. At least 32 random characters, the same in every intake process. Keep it as long as the store.',
    ),
  PASSKEY_RP_ID: z
    .string()
    .regex(/^[a-z0-9.-]+$/, 'needs a host name without scheme and port: example.com')
    .optional()
    .describe(
      'Domain that passkeys are registered for; by default the host of `INTAKE_URL`. Use a parent domain to share passkeys with the console. Changing it invalidates every passkey.',
    ),
  AUDIT_ANCHORS: z
    .string()
    .min(1)
    .optional()
    .describe(
      "Folder for each vendor's newest audit checkpoint, which reveals a restored store, and for the highest numbers issued, so that no restore reuses them. Use persistent storage that no restore of the store overwrites. Intake and `perennial serve all` default to a folder per store under `~/.local/state/perennial/anchors`.",
    ),
  WATCHDOG: z
    .enum(['on', 'off'])
    .default('on')
    .describe(
      '`off` stops intake from restarting and reporting stalled workflows, for example while you repair Temporal.',
    ),
  TEMPORAL_UI_URL: temporalUiUrl,
  MIGRATION_HEARTBEAT_MS: z.coerce
    .number('needs milliseconds, 5000 to 600000')
    .int('needs milliseconds, 5000 to 600000')
    .min(5_000, 'needs milliseconds, 5000 to 600000')
    .max(600_000, 'needs milliseconds, 5000 to 600000')
    .default(45_000)
    .describe(
      "Milliseconds without a heartbeat (5000 to 600000) after which a migration's work moves to another worker. Running migrations keep the value they started with.",
    ),
};

/** Named after the store's hosts and database, so that two stores used from one account never share anchors. */
export const defaultAnchors = (mongodbUri: string, env: Record<string, string | undefined>): string => {
  const store = mongodbUri.replace(/^[^/]*\/\/([^/]*@)?|\?.*$/g, '').replace(/[^\w.-]/g, '_');
  const state = env.XDG_STATE_HOME || join(env.HOME || homedir(), '.local', 'state');
  return join(state, 'perennial', 'anchors', store.slice(-200));
};

export const readSettings = () => {
  const env = defineEnv(settings);
  if (env.AUDIT_ANCHORS_URI !== undefined) return env;
  return { ...env, AUDIT_ANCHORS: env.AUDIT_ANCHORS ?? defaultAnchors(env.MONGODB_URI, process.env) };
};
