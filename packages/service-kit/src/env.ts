/** Settings are read once, at start. If any is invalid, the process lists all errors and exits. */
import { parseSiteAllow } from '@perennial/domain/platform/net/allow';
import { z } from 'zod';

export type EnvFaults = { name: string; message: string }[];

/** @returns the parsed settings, or all errors with the names of their variables. */
export const parseEnv = <S extends z.ZodRawShape>(
  shape: S,
  env: Record<string, string | undefined>,
): { ok: true; env: z.output<z.ZodObject<S>> } | { ok: false; faults: EnvFaults } => {
  // Proxy settings are as often written in lower case, which other programs prefer.
  const proxy = { HTTPS_PROXY: env.https_proxy || env.HTTPS_PROXY, NO_PROXY: env.no_proxy || env.NO_PROXY };
  const given = Object.fromEntries(
    Object.entries({ ...env, ...proxy }).filter(([, value]) => value !== undefined && value !== ''),
  );
  const parsed = z.object(shape).safeParse(given);
  if (parsed.success) return { ok: true, env: parsed.data };
  return {
    ok: false,
    faults: parsed.error.issues.map((i) => ({ name: i.path.join('.'), message: i.message })),
  };
};

/** Parses the process's environment. On errors it prints one line for each and exits with 2. */
export const defineEnv = <S extends z.ZodRawShape>(shape: S): z.output<z.ZodObject<S>> => {
  const result = parseEnv(shape, process.env);
  if (result.ok) return result.env;
  for (const { name, message } of result.faults) process.stderr.write(`setting ${name}: ${message}\n`);
  process.exit(2);
};

const port = z
  .string()
  .regex(/^\d{1,5}$/, 'needs a port, 1 to 65535')
  .transform(Number)
  .refine((n) => n >= 1 && n <= 65_535, 'needs a port, 1 to 65535');
const address = z
  .url({ protocol: /^https?$/, error: 'needs an address such as https://intake.example' })
  .transform((url) => url.replace(/\/$/, ''));

const ratioRule = 'needs a number from 0 to 1';

/** The standard names. The exporter reads the headers itself; they are declared here to be documented. */
export const tracingSettings = {
  OTEL_EXPORTER_OTLP_ENDPOINT: z
    .url({
      protocol: /^https?$/,
      error: 'needs the URL of an OTLP/HTTP collector, such as http://collector:4318',
    })
    .transform((url) => url.replace(/\/$/, ''))
    .optional()
    .describe(
      'Base URL of an OTLP/HTTP collector, such as `http://collector:4318`. Without it, tracing is off.',
    ),
  OTEL_EXPORTER_OTLP_HEADERS: z
    .string()
    .optional()
    .describe('Headers for the collector, separated by commas: `authorization=Bearer%20KEY`.'),
  OTEL_TRACES_SAMPLER_ARG: z.coerce
    .number(ratioRule)
    .min(0, ratioRule)
    .max(1, ratioRule)
    .default(1)
    .describe('Share of new traces that are exported, from 0 to 1.'),
};

/** Settings of every service. Descriptions are published in docs/operate/configuration.md and .env.example. */
export const commonSettings = (defaultPort: number) => ({
  PORT: port
    .default(defaultPort)
    .describe('Port of the HTTP server. Workers serve only health checks and metrics on it.'),
  HOST: z
    .string()
    .default('127.0.0.1')
    .describe('Interface that the HTTP server listens on. Use `0.0.0.0` in a container.'),
  LOG_LEVEL: z
    .enum(['trace', 'debug', 'info', 'warn', 'error', 'silent'])
    .default('info')
    .describe('One of `trace`, `debug`, `info`, `warn`, `error` and `silent`.'),
  ...tracingSettings,
});

export const storeSettings = {
  MONGODB_URI: z
    .string({ error: 'needs the address of the store, mongodb://...' })
    .regex(/^mongodb(\+srv)?:\/\//, 'needs the address of the store, mongodb://...')
    .describe('Connection string of a MongoDB replica set, version 7 or newer, including the database name.'),
};

/** `@temporalio/envconfig` reads these itself; they are declared here to be validated and documented. */
export const temporalSettings = {
  TEMPORAL_ADDRESS: z
    .string()
    .regex(/^(?!https?:)\S+$/, 'needs host:port without http://, such as temporal.example:7233')
    .default('localhost:7233')
    .describe('`host:port` of the Temporal frontend.'),
  TEMPORAL_NAMESPACE: z.string().default('default').describe('Temporal namespace.'),
  TEMPORAL_API_KEY: z.string().optional().describe('API key for Temporal. Setting it turns TLS on.'),
  TEMPORAL_TLS: z.string().optional().describe('`true` connects to Temporal with TLS.'),
  TEMPORAL_TLS_CLIENT_CERT_PATH: z
    .string()
    .optional()
    .describe('Client certificate for mutual TLS with Temporal.'),
  TEMPORAL_TLS_CLIENT_KEY_PATH: z.string().optional().describe('Private key of that client certificate.'),
  TEMPORAL_TLS_SERVER_CA_CERT_PATH: z
    .string()
    .optional()
    .describe("CA certificate that signed Temporal's server certificate."),
  TEMPORAL_TLS_SERVER_NAME: z
    .string()
    .optional()
    .describe("Name to expect in Temporal's server certificate."),
  TEMPORAL_CONFIG_FILE: z
    .string()
    .optional()
    .describe(
      'Temporal client configuration file (TOML), as an alternative to the other `TEMPORAL_` settings.',
    ),
  TEMPORAL_PROFILE: z.string().optional().describe('Profile to use from that file.'),
};

/** Webhook hosts that are allowed although they are not public HTTPS. Intake, notification and the worker need the same value. */
export const webhookSetting = {
  PERENNIAL_WEBHOOK_ALLOW: z
    .string()
    .default('')
    .transform((text) =>
      text
        .split(',')
        .map((host) => host.trim())
        .filter((host) => host !== ''),
    )
    .describe(
      'Private or non-TLS hosts that webhooks, channels and identity providers may use, separated by commas: `host:port,10.20.0.0/16`.',
    ),
};

export const outboundProxySettings = {
  HTTPS_PROXY: z
    .string()
    .transform((text) => (text.includes('://') ? text.replace(/^socks5h:/, 'socks5:') : `http://${text}`))
    .pipe(z.url({ protocol: /^(https?|socks5?)$/, error: 'needs a URL such as http://proxy.example:3128' }))
    .optional()
    .describe(
      'Proxy for HTTPS calls to WeCom, Aliyun, OAuth2 servers and identity providers: `http://user:password@host:3128`.',
    ),
  NO_PROXY: z
    .string()
    .optional()
    .describe('Hosts, domains and networks that are called without `HTTPS_PROXY`, separated by commas.'),
};

/** A setting that `read` parses. What it throws becomes the setting's error. */
export const listSetting = <T>(read: (text: string) => T) =>
  z
    .string()
    .default('')
    .transform((text, ctx): T => {
      try {
        return read(text);
      } catch (e) {
        ctx.addIssue({ code: 'custom', message: e instanceof Error ? e.message : String(e) });
        return z.NEVER;
      }
    });

/** Site hosts that are allowed although they are not public HTTPS. Intake and the worker need the same value. */
export const siteSetting = {
  PERENNIAL_SITE_ALLOW: listSetting(parseSiteAllow).describe(
    'Private or non-TLS hosts that checks and rollback steps may call, separated by commas. The prefix in `tenant/site=erp.local:8080` limits an entry to one site.',
  ),
};

const masterKeyHint = 'needs 32 bytes in base64: openssl rand -base64 32';

/** The key that the tenants' keys and secrets are wrapped with; all services share it. */
export const masterKeySetting = {
  PERENNIAL_MASTER_KEY: z
    .string({ error: masterKeyHint })
    .regex(/^[A-Za-z0-9+/]{43}=(, ?[A-Za-z0-9+/]{43}=)*$/, masterKeyHint)
    .transform((text) => text.split(',').map((key) => Buffer.from(key, 'base64')))
    .describe(
      "Encrypts the vendors' keys and secrets. Create it with `openssl rand -base64 32` and give it to every process. Without it, encrypted data cannot be read again. During a rotation it holds two keys: `NEW,OLD`.",
    ),
  PERENNIAL_MASTER_KEY_FILE: z
    .string()
    .optional()
    .describe(
      'Set by `perennial up`: the key file of its data folder, from which the services get a new master key without a restart.',
    ),
  PAYLOAD_ENCRYPTION: z
    .enum(['on', 'off'])
    .default('on')
    .describe('`off` sends new payloads to Temporal unencrypted. Both forms are always readable.'),
};

/** The default is what installations have that run their processes separately, with a folder that only intake can reach. */
export const sealerSetting = {
  AUDIT_SEALER: z
    .enum(['intake', 'worker'])
    .default('intake')
    .describe(
      'Which process seals the audit log; give intake and the worker the same value. With `worker`, both need the same `AUDIT_ANCHORS` folder or `AUDIT_ANCHORS_URI`. `perennial up` and `perennial serve all` default to `worker`.',
    ),
  AUDIT_ANCHORS_URI: z
    .string()
    .regex(
      /^mongodb(\+srv)?:\/\/[^/]+\/[^?]/,
      'needs a MongoDB address with a database name, mongodb://host/anchors',
    )
    .optional()
    .describe(
      'Connection string of a second MongoDB database for the audit anchors, which processes on several hosts share in place of the `AUDIT_ANCHORS` folder. Never restore it together with the store.',
    ),
};

export const addressSetting = (fallback: string) => address.default(fallback);
export const optionalAddress = address.optional();

export const intakeUrl = addressSetting('http://localhost:4100').describe(
  'Public URL of intake, used in invitations, mails and the sign-in pages.',
);
export const consoleUrl = addressSetting('http://localhost:4000').describe(
  "Public URL of the console, used in mails. Requests that change data with a session cookie must come from this origin or from intake's.",
);
export const chromiumPath = z
  .string()
  .min(1)
  .optional()
  .describe(
    'Chromium executable for printing PDFs. By default the bundled one, which runs on Linux x64 only.',
  );
export const temporalUiUrl = optionalAddress.describe(
  'URL of Temporal UI. Tickets link to it, and intake lets this origin decrypt payloads for signed-in staff.',
);

const pauseRule = 'needs a whole number from 0 to 2000';

export const pollSettings = {
  POLL_PAUSE_MS: z.coerce
    .number(pauseRule)
    .int(pauseRule)
    .min(0, pauseRule)
    .max(2_000, pauseRule)
    .default(0)
    .describe(
      'The least pause between two polls of a queue, up to 2000. With 0 it is 250 to 500 ms. It applies only while the change stream that wakes the queues is down.',
    ),
};
