/** Security headers for every response: no framing, no sniffing, no subresources, no caching. */
import type { MiddlewareHandler } from 'hono';
import { secureHeaders } from 'hono/secure-headers';

const policy = ['default-src', 'object-src', 'base-uri', 'form-action', 'frame-ancestors'];

/** Adds the default directives that a page's own policy leaves out. */
const completed = (own: string): string => {
  const said = own.split(';').map((directive) => directive.trim());
  const missing = policy.filter((name) => !said.some((one) => one.split(/\s/)[0]?.toLowerCase() === name));
  return [...said.filter((one) => one !== ''), ...missing.map((name) => `${name} 'none'`)].join('; ');
};

const headers = (strictTransportSecurity: false | string): MiddlewareHandler =>
  secureHeaders({ strictTransportSecurity, xFrameOptions: false, crossOriginResourcePolicy: false });

/** Browsers ignore HSTS that came without TLS, so a forged `X-Forwarded-Proto` gains nothing. */
export const securityHeaders = (): MiddlewareHandler => {
  const plain = headers(false);
  const tls = headers('max-age=31536000; includeSubDomains');
  return async (c, next) => {
    const secure = c.req.header('X-Forwarded-Proto') === 'https' || c.req.url.startsWith('https:');
    const answer = await (secure ? tls : plain)(c, next);
    const own = c.res.headers.get('Content-Security-Policy') ?? '';
    // Only the chat widget names pages that may frame it, and lets other origins load its script.
    if (!/frame-ancestors +https?:/.test(own)) c.res.headers.set('X-Frame-Options', 'DENY');
    if (!c.res.headers.has('Cross-Origin-Resource-Policy'))
      c.res.headers.set('Cross-Origin-Resource-Policy', 'same-origin');
    c.res.headers.set('Content-Security-Policy', completed(own));
    // Overrides the route's own value: responses are private, so neither browsers nor proxies may cache them.
    c.res.headers.set('Cache-Control', 'no-store');
    return answer;
  };
};
