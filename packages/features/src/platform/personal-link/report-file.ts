/** Sends a report to the holder of a personal link. The portal's own export handlers render and log it. */

import type { Scope } from '@perennial/domain/scope/rules';
import { type Context, Hono } from 'hono';
import { hooks } from '../../registry/hooks.ts';
import { reports } from '../../registry/report.ts';
import type { Report } from '../../report.ts';
import type { Holder, LinkDeps } from './holder.ts';

const formats = ['html', 'pdf'] as const;
type Format = (typeof formats)[number];

export const formatOf = (c: Context): Format | undefined =>
  formats.find((one) => one === c.req.query('format'));

export const findReport = (name: string, format: Format): Report | undefined =>
  [...reports, ...hooks.flatMap(({ linkedReports = [] }) => linkedReports)].find(
    ({ path }) => path === `/exports/${name}.${format}`,
  );

const noPrinter = () => Promise.reject(new Error('failed to print the report: intake has no printer'));

/** The caller has checked the report's permission. */
export const reportFile = async (
  deps: LinkDeps,
  { scope, locale }: Holder,
  { handler, path }: Report,
  query: Record<string, string>,
): Promise<Response> => {
  const response = await new Hono<{ Variables: { scope: Scope } }>()
    .onError((e) => {
      throw e;
    })
    .get('/', (c, next) => {
      c.set('scope', scope);
      return handler({ ...deps, print: deps.print ?? noPrinter })(c, next);
    })
    .request(`/?${new URLSearchParams({ ...query, lang: locale })}`);
  response.headers.set('X-Robots-Tag', 'noindex');
  if (path.endsWith('.html')) {
    response.headers.delete('Content-Disposition');
    response.headers.set(
      'Content-Security-Policy',
      "style-src 'unsafe-inline'; font-src data:; img-src data:",
    );
  }
  return response;
};
