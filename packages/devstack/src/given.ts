/** Settings of the user that replace the addresses a local stack would choose. */
import { isIPv6 } from 'node:net';
import type { Environment } from './env.ts';
import { type Given, type PublicUrls, urlSettings } from './given-settings.ts';
import type { Ports } from './ports.ts';
import type { Addresses } from './ready.ts';
import { services } from './services.ts';

/** An empty value counts as unset. */
export const givenIn = (env: Environment): Given => {
  const urls = Object.entries(urlSettings).flatMap(([name, setting]) =>
    env[setting] ? [[name, env[setting].replace(/\/$/, '')]] : [],
  );
  return {
    ...(env.HOST ? { host: env.HOST } : {}),
    ...(env.SMTP_URL ? { smtp: env.SMTP_URL } : {}),
    ...(env.TEMPORAL_NAMESPACE ? { namespace: env.TEMPORAL_NAMESPACE } : {}),
    ...(urls.length > 0 ? { urls: Object.fromEntries(urls) } : {}),
  };
};

/** The URL at which this machine reaches a service listening on `host`. Passkeys accept `localhost` but no IP address. */
export const localUrl = (port: number, host = '127.0.0.1'): string => {
  const name = ['127.0.0.1', '0.0.0.0', '::'].includes(host) ? 'localhost' : host;
  return `http://${isIPv6(name) ? `[${name}]` : name}:${port}`;
};

/** What ready.json holds besides the local addresses. */
export type StackDetails = {
  /** The URLs that the user set. `intake`, `console` and the others stay the addresses that the processes listen on. */
  public?: PublicUrls;
  /** Folder of the audit anchors. */
  anchors?: string;
};

/** Replaces default addresses with those that follow from the user's settings. */
export const withGiven = (defaults: Addresses, ports: Ports, given: Given): Addresses & StackDetails => ({
  ...defaults,
  ...Object.fromEntries(services.map(({ name }) => [name, localUrl(ports[name], given.host)])),
  ...(given.namespace ? { namespace: given.namespace } : {}),
  ...(given.smtp ? { smtp: given.smtp, mail: '', mailUi: '' } : {}),
  ...(given.urls ? { public: given.urls } : {}),
});
