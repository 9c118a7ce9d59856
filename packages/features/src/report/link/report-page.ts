/** Offers a report's files, which the portal's own export handlers render and log. */
import { may } from '@perennial/domain/access/policy';
import type { Scope } from '@perennial/domain/scope/rules';
import { linkMessages } from '@perennial/messages/personal-link';
import { Hono } from 'hono';
import { html } from 'hono/html';
import type { Visit } from '../../personal-link/route.ts';
import { reports } from '../../registry/report.ts';
import { defineReport, type Report, type ReportDeps } from '../../report.ts';
import type { Store } from '../../store.ts';
import { quarterlyReport } from '../quarterly/file.ts';
import type { DocumentHolder } from './holder.ts';
import { consolePaths } from './url.ts';

const files = [
  ...reports,
  ...defineReport('quarterly-report', ['html', 'pdf'], quarterlyReport, 'fee.export'),
];

type Query = { no: string } | { contract: string; period: string };

const queryOf = async (
  store: Store,
  { ref: { kind, no }, scope }: DocumentHolder,
): Promise<Query | undefined> => {
  if (kind !== 'quarterly-report') return { no };
  const approval = await store.approvals.get(scope, no);
  if (approval?.record.type !== 'quarterly-report') return undefined;
  const contract = approval.subject.id;
  return { contract, period: approval.record.id.slice(contract.length + 1) };
};

const render = (deps: ReportDeps, { handler }: Report, scope: Scope, query: Record<string, string>) =>
  new Hono<{ Variables: { scope: Scope } }>()
    .onError((e) => {
      throw e;
    })
    .get('/', (c, next) => {
      c.set('scope', scope);
      return handler(deps)(c, next);
    })
    .request(`/?${new URLSearchParams(query)}`);

const noPrinter = () => Promise.reject(new Error('failed to print the report: intake has no printer'));

export const reportPage = async (
  { c, deps, path, show }: Visit,
  holder: DocumentHolder,
): Promise<Response | undefined> => {
  const { ref, scope, locale } = holder;
  const t = linkMessages(locale);
  const title = t(`document.${ref.kind}`);
  const format = (['html', 'pdf'] as const).find((one) => one === c.req.query('format'));
  const file = files.find((one) => one.path === `/exports/${ref.kind}.${format ?? 'html'}`);
  const query = await queryOf(deps.store, holder);
  if (!file || !query) return undefined;
  if (!may(scope, file.permission)) return show(title, html`<p>${t('ownerOnly')}</p>`, 403);
  if (!format) {
    const [name, rest] = 'no' in query ? [query.no, query.no] : [query.period, new URLSearchParams(query)];
    return show(
      `${title} ${name}`,
      html`<p><a class="button" href="${path}?format=html">${t('read')}</a></p>
<p><a class="button plain" href="${path}?format=pdf">${t('download')}</a></p>
<p><a href="${`${deps.consoleUrl}${consolePaths[ref.kind]}${rest}`}">${t('portal')}</a></p>`,
    );
  }
  const response = await render({ ...deps, print: deps.print ?? noPrinter }, file, scope, {
    ...query,
    lang: locale,
  });
  response.headers.set('X-Robots-Tag', 'noindex');
  if (format === 'html') {
    response.headers.delete('Content-Disposition');
    response.headers.set(
      'Content-Security-Policy',
      "style-src 'unsafe-inline'; font-src data:; img-src data:",
    );
  }
  return response;
};
