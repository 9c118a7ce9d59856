import { setupFault } from '@perennial/connectors/database/source-error';
import type { ConnectorHost } from '@perennial/connectors/ports';
import { encodeLogin } from '@perennial/domain/delivery/site-data/database-url';
import { parseSiteFolders } from '@perennial/domain/platform/net/allow';
import { msg } from '@perennial/messages/message';
import {
  commonSettings,
  consoleUrl,
  defineEnv,
  listSetting,
  masterKeySetting,
  outboundProxySettings,
  pollSettings,
  sealerSetting,
  siteSetting,
  storeSettings,
  temporalSettings,
  webhookSetting,
} from '@perennial/service-kit/env';
import type { SecretRepository } from '@perennial/store/platform/secret/named';
import { z } from 'zod';
import { parseDatabaseHosts } from './connections/database-hosts.ts';
import { parseSourceFolders } from './connections/source-folders.ts';
import { type EnvAllow, isOpen, parseEnvAllow } from './env-allow.ts';

const commands = z.record(
  z.string(),
  z.strictObject({
    file: z.string().min(1),
    args: z.array(z.string()).default([]),
    env: z.record(z.string(), z.string()).optional(),
  }),
);

const commandTable = z
  .string()
  .default('{}')
  .transform((text, ctx) => {
    try {
      return commands.parse(JSON.parse(text));
    } catch (e) {
      ctx.addIssue({
        code: 'custom',
        message: `is not a table of commands: ${e instanceof Error ? e.message : e}`,
      });
      return z.NEVER;
    }
  });

export const settings = {
  ...commonSettings(4400),
  ...storeSettings,
  ...temporalSettings,
  ...masterKeySetting,
  ...siteSetting,
  ...sealerSetting,
  ...webhookSetting,
  ...outboundProxySettings,
  ...pollSettings,
  CONSOLE_URL: consoleUrl,
  AUDIT_ANCHORS: z
    .string()
    .min(1)
    .optional()
    .describe(
      'On a worker: folder in which the numbers that it issues are recorded, so that no restore reuses them.',
    ),
  WORKER_BUILD_ID: z
    .string()
    .regex(/^\w[\w.+-]{0,99}$/, 'needs up to 100 letters, digits, dots and hyphens, such as 0.2.0')
    .optional()
    .describe(
      "Turns on Temporal's worker versioning. Give the worker and the copy worker of a release the same value. They get no tasks until `perennial promote` has been run with it.",
    ),
  WORKER_CACHED_WORKFLOWS: z.coerce
    .number()
    .int()
    .min(100)
    .default(2_000)
    .describe(
      'Workflows that the worker keeps in memory, at least 100. Allow 368 MiB plus 1 MiB for every 5. Any other workflow is replayed before its next step.',
    ),
  PERENNIAL_COMMANDS: commandTable.describe(
    'Programs that checks and rollback steps of kind `command` may run, as JSON: `{"name":{"file":"/usr/bin/check","args":["{site}"]}}`.',
  ),
  PERENNIAL_SITE_FOLDERS: listSetting(parseSiteFolders).describe(
    "Folders on the worker's own machine in which upgrade steps may run: `/srv/staging,tenant/site=/srv/erp`.",
  ),
  PERENNIAL_SOURCE_FOLDERS: listSetting(parseSourceFolders).describe(
    'Folders from which migrations may read files, with their subfolders: `/srv/exports,tenant=/srv/acme`. An entry without a vendor gives each vendor the subfolder with its id. If empty, migrations read only uploads.',
  ),
  PERENNIAL_DATABASE_HOSTS: listSetting(parseDatabaseHosts).describe(
    'Database servers to which migrations may connect directly: `public,db.example:5432,tenant=10.20.0.0/16`. `public` stands for all public addresses. If empty, `public`; a local stack adds loopback.',
  ),
  PERENNIAL_PRIVATE_FOLDER: z
    .string()
    .min(1)
    .optional()
    .describe(
      "A folder with Perennial's own data or backups, which no migration may read. A local stack sets it to its data folder.",
    ),
  PERENNIAL_STAGING_URL: z
    .url({ protocol: /^postgres(ql)?$/ })
    .optional()
    .describe(
      'The PostgreSQL server of migration plans whose staging is `built-in`. Its account needs a password, CREATEDB and CREATEROLE.',
    ),
  PERENNIAL_STAGING_STARTER: z
    .url({ protocol: /^http$/ })
    .optional()
    .describe(
      'Set by a local stack, which starts a staging server on demand unless `PERENNIAL_STAGING_URL` is set.',
    ),
  WORKER_INTERNAL_URL: z
    .url({ protocol: /^https?$/ })
    .optional()
    .describe(
      'URL at which intake reaches this one process, for migrations through a site agent; by default its own address and `PORT`.',
    ),
  PERENNIAL_ENV_ALLOW: listSetting(parseEnvAllow).describe(
    "Which vendor's plans may use which of the worker's environment variables as an `env:NAME` connection: `tenant=OLD_ERP,tenant=*,SHARED`.",
  ),
};

export const readSettings = () => defineEnv(settings);

/** The anchors if the worker seals. @throws Error if there are none, because restores would go undetected. */
export const sealerAnchors = <T>(sealer: 'intake' | 'worker', anchors: T | undefined): T | undefined => {
  if (sealer !== 'worker') return undefined;
  if (anchors === undefined)
    throw new Error('AUDIT_SEALER=worker requires AUDIT_ANCHORS or AUDIT_ANCHORS_URI. Set it as for intake.');
  return anchors;
};

/**
 * Sites name their connection `secret:NAME`, put over the API for their tenant, or `env:NAME` of this process, as far as
 * that is open to the tenant.
 */
export const secretsFrom =
  (stored: Pick<SecretRepository, 'read'>, open: readonly EnvAllow[]): ConnectorHost['resolveSecret'] =>
  async (name, tenant) => {
    const [kind, key = ''] = name.split(':');
    if (kind === 'env') {
      if (!isOpen(open, tenant, key))
        throw setupFault(msg('source.envNotAllowed', { name, tenant, key, secret: key.toUpperCase() }));
      const value = process.env[key];
      if (value === undefined) throw setupFault(msg('source.noSetting', { key }));
      return encodeLogin(value);
    }
    const value = await stored.read(tenant, key);
    if (value === undefined) throw setupFault(msg('source.noSecret', { key }));
    return encodeLogin(value);
  };
