import { setOutboundProxy } from '@perennial/channels/outbound-proxy';
import { verifySmtp } from '@perennial/channels/verify-smtp';
import { smtpUrl } from '@perennial/notification/env';
import { outboundProxySettings, parseEnv } from '@perennial/service-kit/env';
import { type Finding, failed, failedWith, ok, unknown } from './finding.ts';

export const checkSmtp = async (
  url: string | undefined,
  env: Record<string, string | undefined>,
): Promise<Finding> => {
  // Under Helm, only notification has the setting.
  if (!url)
    return unknown('SMTP_URL is not set here', 'run this with the settings of notification, which needs it');
  if (!smtpUrl.safeParse(url).success)
    return failed('SMTP_URL is not an SMTP URL', 'set it to smtp://user:password@host:port');
  // An OAuth2 login fetches its token through the proxy.
  const proxy = parseEnv(outboundProxySettings, env);
  if (!proxy.ok) return failed('HTTPS_PROXY is not a proxy URL', 'set it to http://host:port');
  setOutboundProxy(proxy.env);
  return verifySmtp(url).then(
    () => ok(`${url} accepts the connection`),
    failedWith(
      `the mail server ${url} is not usable`,
      'start it, or correct the host, port, TLS and login in SMTP_URL',
    ),
  );
};
