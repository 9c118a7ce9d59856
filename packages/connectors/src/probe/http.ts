import type { Probe } from '@perennial/domain/prevention/probe/rules';
import { CodedError } from '@perennial/messages/coded-error';
import { msg } from '@perennial/messages/message';
import { causeOf, reasonOf } from '../errors.ts';
import { codedEvidence, evidenceOf } from '../evidence.ts';
import { shownUrl, targetUrl } from '../http/target.ts';
import { fetchPage, isRedirect } from './fetch-page.ts';
import { prepareRequest, secretsOf } from './http-request.ts';
import { errorCodeOf, isOutage } from './outage.ts';
import type { Finding, ProbeSite } from './port.ts';

export const shownStatuses = (expected: number | readonly number[]): string => [expected].flat().join('/');

/** The author of a probe may not read secrets, so must not be able to choose where they go. */
const mayReceiveSecrets = (
  { origin, host, hostname }: URL,
  { url = '', ownHosts = [] }: ProbeSite,
): boolean => origin === URL.parse(url)?.origin || ownHosts.includes(host) || ownHosts.includes(hostname);

/** Without the session ids that Java and ASP.NET put into a path. */
const pathOf = ({ pathname }: URL): string => pathname.replace(/;.*|\/\(\w\([^/]*\)\)/g, '');

const unknownIssuer = /^UNABLE_TO_(VERIFY_LEAF_SIGNATURE|GET_ISSUER_CERT)|SELF_SIGNED_CERT/;

export const probeHttp = async (probe: Probe & { how: 'http' }, site: ProbeSite): Promise<Finding> => {
  const { expectText, timeoutMs } = probe;
  const url = targetUrl(probe.url, { url: site.url });
  if (secretsOf(probe).length > 0 && !mayReceiveSecrets(url, site))
    throw new CodedError(msg('probe.secretElsewhere', { origin: url.origin }));
  const prepared = await prepareRequest(probe, site.secret);
  const { mask } = prepared;
  const expected = [probe.expectStatus].flat();
  let request = `${prepared.method} ${shownUrl(url)}`;
  let isConnected = false;
  try {
    const page = await fetchPage(url, prepared, {
      allow: site.allow,
      timeoutMs,
      ca: probe.ca,
      staysOnOrigin: site.isScratch,
      follow: probe.followRedirects ?? !expected.some(isRedirect),
      onConnection: (state) => {
        isConnected = state;
      },
    });
    if (page.url !== url) request += ` → ${mask(shownUrl(page.url)).slice(0, 300)}`;
    const { status, body, utf8, truncated } = page;
    const seen = { method: prepared.method, url: request.slice(prepared.method.length + 1), status };
    const hasText = expectText === undefined || body.includes(expectText) || utf8.includes(expectText);
    if (expected.includes(status) && hasText)
      return {
        outcome: 'ok',
        ...codedEvidence(msg('probe.page', seen)),
        ...(expectText === undefined && { path: mask(pathOf(page.url)).slice(0, 300) }),
        http: { request, status },
      };
    const excerpt = evidenceOf(mask(body).slice(0, 4_000));
    const missing = expected.includes(status) ? 'text' : 'status';
    const evidence =
      missing === 'text'
        ? codedEvidence(
            msg(truncated ? 'probe.textMissingInStart' : 'probe.textMissing', {
              ...seen,
              text: expectText ?? '',
            }),
          )
        : codedEvidence(
            msg('probe.otherStatus', { ...seen, expected: shownStatuses(expected) }),
            excerpt.slice(0, 300),
          );
    return { outcome: 'failed', ...evidence, http: { request, status, missing, excerpt } };
  } catch (error) {
    const isReached = isConnected || errorCodeOf(error) === 'ECONNREFUSED';
    const cause = unknownIssuer.test(errorCodeOf(error) ?? '')
      ? msg('probe.unknownIssuer', { origin: url.origin })
      : { ...causeOf(error), message: mask(reasonOf(error)) };
    return {
      outcome: isOutage(error) ? 'failed' : 'refused',
      ...codedEvidence(cause),
      http: isReached ? { request, missing: 'response' } : { request },
    };
  }
};
