import type { ProxyTrust } from '@perennial/service-kit/client-address';
import {
  addressSetting,
  commonSettings,
  intakeUrl,
  optionalAddress,
  parseEnv,
  temporalUiUrl,
  tracingSettings,
} from '@perennial/service-kit/env';
import { proxySettings, proxyTrustOf } from '@perennial/service-kit/proxy-settings';
import type { TracingSettings } from '@perennial/service-kit/tracing';

export type Links = {
  intake: string;
  notification: string;
  reporting: string;
  temporalUi?: string;
  mail?: string;
};

/** `links` are shown to people. `upstream` replaces them as the targets of proxied API requests. */
export type ConsoleEnv = {
  port: number;
  host: string;
  links: Links;
  upstream?: Partial<Links>;
  proxies?: ProxyTrust;
  tracing?: TracingSettings;
};

const { PORT, HOST } = commonSettings(4000);

const internalUrl = (service: string) =>
  optionalAddress.describe(
    `URL to which the console forwards API requests for ${service}; by default \`${service.toUpperCase()}_URL\`.`,
  );

export const settings = {
  PORT,
  HOST,
  ...proxySettings,
  ...tracingSettings,
  INTAKE_URL: intakeUrl,
  NOTIFICATION_URL: addressSetting('http://localhost:4200').describe('URL of the notification service.'),
  REPORTING_URL: addressSetting('http://localhost:4300').describe('URL of the reporting service.'),
  INTAKE_INTERNAL_URL: internalUrl('intake'),
  NOTIFICATION_INTERNAL_URL: internalUrl('notification'),
  REPORTING_INTERNAL_URL: internalUrl('reporting'),
  TEMPORAL_UI_URL: temporalUiUrl,
  MAIL_URL: optionalAddress.describe(
    "URL of a mail viewer that the console links to, such as the local stack's.",
  ),
};

/** @throws Error naming every invalid setting. */
export const readEnv = (given: Record<string, string | undefined>): ConsoleEnv => {
  const parsed = parseEnv(settings, given);
  if (!parsed.ok)
    throw new Error(parsed.faults.map(({ name, message }) => `setting ${name}: ${message}`).join('\n'));
  const { env } = parsed;
  const { OTEL_EXPORTER_OTLP_ENDPOINT, OTEL_TRACES_SAMPLER_ARG } = env;
  const upstream = {
    ...(env.INTAKE_INTERNAL_URL ? { intake: env.INTAKE_INTERNAL_URL } : {}),
    ...(env.NOTIFICATION_INTERNAL_URL ? { notification: env.NOTIFICATION_INTERNAL_URL } : {}),
    ...(env.REPORTING_INTERNAL_URL ? { reporting: env.REPORTING_INTERNAL_URL } : {}),
  };
  return {
    port: env.PORT,
    host: env.HOST,
    links: {
      intake: env.INTAKE_URL,
      notification: env.NOTIFICATION_URL,
      reporting: env.REPORTING_URL,
      ...(env.TEMPORAL_UI_URL ? { temporalUi: env.TEMPORAL_UI_URL } : {}),
      ...(env.MAIL_URL ? { mail: env.MAIL_URL } : {}),
    },
    ...(env.PROXY_SECRET || env.TRUSTED_PROXIES.length > 0 ? { proxies: proxyTrustOf(env) } : {}),
    ...(OTEL_EXPORTER_OTLP_ENDPOINT
      ? { tracing: { OTEL_EXPORTER_OTLP_ENDPOINT, OTEL_TRACES_SAMPLER_ARG } }
      : {}),
    ...(Object.keys(upstream).length > 0 ? { upstream } : {}),
  };
};

export const environment: Record<string, string | undefined> = process.env;
