/** A data folder keeps the settings of its last start, so that a later shell need not repeat them. */
import { join, resolve } from 'node:path';
import type { Environment } from './env.ts';
import { readJson, writeJson } from './process/files.ts';

/** Listed here because the supervisor does not load the services' schemas. The ports and the master key have their own files. */
const names = new Set([
  'AUDIT_ANCHORS',
  'AUDIT_ANCHORS_URI',
  'AUDIT_SEALER',
  'AUTH_SECRET',
  'CHROMIUM_PATH',
  'CONSOLE_URL',
  'DEAD_MANS_SWITCH_URL',
  'HOST',
  'HTTPS_PROXY',
  'INTAKE_INTERNAL_URL',
  'INTAKE_URL',
  'LOG_LEVEL',
  'MAIL_FROM',
  'MAIL_REPLY_TO',
  'MAIL_URL',
  'MIGRATION_HEARTBEAT_MS',
  'MONGODB_URI',
  'NODE_EXTRA_CA_CERTS',
  'NOTIFICATION_INTERNAL_URL',
  'NOTIFICATION_URL',
  'NO_PROXY',
  'PASSKEY_RP_ID',
  'PAYLOAD_ENCRYPTION',
  'PERENNIAL_COMMANDS',
  'PERENNIAL_DATABASE_HOSTS',
  'PERENNIAL_ENV_ALLOW',
  'PERENNIAL_SITE_ALLOW',
  'PERENNIAL_SITE_FOLDERS',
  'PERENNIAL_SOURCE_FOLDERS',
  'PERENNIAL_STAGING_URL',
  'PERENNIAL_TEMPORAL_UI_WRITE',
  'PERENNIAL_WEBHOOK_ALLOW',
  'POLL_PAUSE_MS',
  'PROXY_SECRET',
  'REPORTING_INTERNAL_URL',
  'REPORTING_URL',
  'SMTP_MAX_PER_MINUTE',
  'SMTP_URL',
  'TRUSTED_PROXIES',
  'WATCHDOG',
  'WORKER_BUILD_ID',
  'WORKER_CACHED_WORKFLOWS',
  'WORKER_INTERNAL_URL',
]);

/** A shell may copy these from ready.json to reach the running stack. */
const addresses = new Set(['MONGODB_URI', 'TEMPORAL_ADDRESS']);

/** The next start may be in another working directory. */
const pathName = /^(AUDIT_ANCHORS|NODE_EXTRA_CA_CERTS|TEMPORAL_\w+_(PATH|FILE))$/;

const isSetting = (name: string): boolean => names.has(name) || /^(TEMPORAL|OTEL)_/.test(name);

const fileOf = (dir: string): string => join(dir, 'settings.json');
const keptIn = (dir: string): Environment => readJson<Environment>(fileOf(dir)) ?? {};

/** The settings to which `env` gives a value. */
export const settingsIn = (env: Environment): Environment =>
  Object.fromEntries(
    Object.entries(env).flatMap(([name, value]) =>
      value && isSetting(name) ? [[name, pathName.test(name) ? resolve(value) : value]] : [],
    ),
  );

/** Only the owner can read the file, because the values include passwords. */
export const keepSettings = (dir: string, env: Environment): void => writeJson(fileOf(dir), settingsIn(env));

/** The kept settings that `shell` neither replaces, nor removes with an empty value. */
export const keptSettings = (dir: string, shell: Environment): Environment =>
  Object.fromEntries(Object.entries(keptIn(dir)).filter(([name]) => shell[name] === undefined));

/** The settings that `shell` would add, replace or remove at the next start. */
export const changedSettings = (dir: string, shell: Environment): string[] => {
  const [kept, given] = [keptIn(dir), settingsIn(shell)];
  return Object.keys(shell).filter(
    (name) => shell[name] !== undefined && !addresses.has(name) && kept[name] !== given[name],
  );
};
