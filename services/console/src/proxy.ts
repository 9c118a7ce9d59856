/** Proxies a request to another service with its path, cookie and origin unchanged. Responses are streamed. */

import { DomainError } from '@perennial/domain/errors';
import { currentTraceparent } from '@perennial/domain/platform/trace/context';
import { traceHeader } from '@perennial/domain/platform/trace/rules';
import { msg } from '@perennial/messages/message';
import { locales } from '@perennial/messages/translate';
import { clientAddressOf, proxySecretHeader } from '@perennial/service-kit/client-address';
import { localeOf } from '@perennial/service-kit/language';
import { problemResponse } from '@perennial/service-kit/problem';
import type { Handler } from 'hono';
import { proxy } from 'hono/proxy';

export const passOn =
  (name: string, service: string, secret?: string): Handler =>
  async (c) => {
    const url = new URL(c.req.url);
    // Replaced, not appended to: the services then limit each user by the address that the console saw.
    const headers = new Headers(c.req.raw.headers);
    headers.set('X-Forwarded-For', clientAddressOf(c) ?? 'unknown');
    if (secret !== undefined) headers.set(proxySecretHeader, secret);
    const traceparent = currentTraceparent();
    if (traceparent !== undefined) headers.set(traceHeader, traceparent);
    // EventSource cannot set headers, so the console's streams name their language in the URL.
    const lang = locales.find((one) => one === url.searchParams.get('lang'));
    if (lang && headers.get('Accept') === 'text/event-stream') {
      headers.set('Accept-Language', `${lang}-x-console`);
      url.searchParams.delete('lang');
    }
    try {
      return await proxy(`${service}${url.pathname}${url.search}`, {
        raw: new Request(c.req.raw, { headers }),
        redirect: 'manual',
      });
    } catch (error) {
      // `fetch` throws a TypeError if the service is unreachable.
      if (!(error instanceof TypeError) && !c.req.raw.signal.aborted) throw error;
      const message = msg('service.unreachable', { service: name });
      return problemResponse(
        new DomainError('flow.unavailable', message, { retryAfterS: 2 }),
        '',
        localeOf(c),
      );
    }
  };
