/** Sends the requests of `guardedFetch` through the operator's proxy, with the same checks of the address. */
import { isIPv6 } from 'node:net';
import { isAddress, isWithin } from '@perennial/domain/platform/net/address';
import { type Destination, hostOf } from '@perennial/domain/platform/net/destination';
import { guardedLookup, type Resolve } from '@perennial/domain/platform/net/guarded-lookup';
import type { Dispatcher } from 'undici';

type ProxySettings = { HTTPS_PROXY?: string | undefined; NO_PROXY?: string | undefined };

let settings: ProxySettings = {};

/** Applies to the whole process. Called once, at start. */
export const setOutboundProxy = ({ HTTPS_PROXY, NO_PROXY }: ProxySettings): void => {
  settings = { HTTPS_PROXY, NO_PROXY };
};

/** No user controls what these names resolve to. */
const providerHosts = new Set([
  'qyapi.weixin.qq.com',
  'dysmsapi.aliyuncs.com',
  'dyvmsapi.aliyuncs.com',
  'login.microsoftonline.com',
  'login.partner.microsoftonline.cn',
  'oapi.dingtalk.com',
  'open.feishu.cn',
  'oauth2.googleapis.com',
]);

const isExempt = (url: URL, entry: string): boolean => {
  const suffix = `.${entry.replace(/^\*?\./, '')}`;
  const names = [hostOf(url), `${url.hostname}:${url.port || 443}`];
  return entry === '*' || isWithin(hostOf(url), [entry]) || names.some((name) => `.${name}`.endsWith(suffix));
};

/** The proxy's URL, or undefined for a direct connection. */
export const proxyFor = (url: URL): string | undefined => {
  const exempt = settings.NO_PROXY?.toLowerCase().match(/[^\s,]+/g) ?? [];
  return url.protocol === 'https:' && !exempt.some((entry) => isExempt(url, entry))
    ? settings.HTTPS_PROXY
    : undefined;
};

/**
 * The host that the proxy is asked to connect to. A name that a user chose is replaced by its checked address, because
 * the proxy's own look-up could return a private one. Providers and hosts that the operator has listed go by name, and
 * so work on a network without outside DNS.
 */
export const tunnelHost = async (destination: Destination, resolve: Resolve): Promise<string> => {
  const { url, open } = destination;
  if (isAddress(hostOf(url)) || providerHosts.has(url.hostname)) return url.hostname;
  const host = Promise.withResolvers<string>();
  const resolveIpv4First: Resolve = (name, done) =>
    resolve(name, (error, found) => {
      if (error && open) host.resolve(name);
      else done(error, error ? [] : found.toSorted((a, b) => a.family - b.family));
    });
  guardedLookup(destination, resolveIpv4First)(url.hostname, {}, (error, address) => {
    if (error) host.reject(error);
    else host.resolve(open ? url.hostname : String(address));
  });
  const found = await host.promise;
  return isIPv6(found) ? `[${found}]` : found;
};

/** For one request; the caller destroys it. The certificate and the Host header remain those of `url`. */
export const proxyDispatcher = async (proxy: string, url: URL, host: string): Promise<Dispatcher> => {
  const { ProxyAgent } = await import('undici');
  const requestTls = isAddress(hostOf(url)) ? {} : { servername: url.hostname };
  const origin = `https://${host}:${url.port || 443}`;
  return new ProxyAgent({ uri: proxy, requestTls, allowH2: false }).compose(
    (dispatch) => (options, handler) =>
      dispatch({ ...options, origin, headers: { ...Object(options.headers), host: url.host } }, handler),
  );
};
