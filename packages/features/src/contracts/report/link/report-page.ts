/** Offers a report's files. */

import { periodText } from '@perennial/compose/period';
import { may } from '@perennial/domain/platform/access/policy';
import { vendorOf } from '@perennial/domain/scope/rules';
import { savedAs } from '@perennial/feature-kit/http/download';
import { linkMessages } from '@perennial/messages/platform/personal-link';
import { html } from 'hono/html';
import { findReport, formatOf, reportFile } from '../../../platform/personal-link/report-file.ts';
import type { Visit } from '../../../platform/personal-link/route.ts';
import type { Store } from '../../../store.ts';
import type { DocumentHolder } from './holder.ts';
import { consolePaths } from './url.ts';

type Query = { no: string } | { contract: string; period: string };

const queryOf = async (
  store: Store,
  { ref: { kind, no }, scope }: DocumentHolder,
): Promise<Query | undefined> => {
  if (kind !== 'quarterly-report') return { no };
  const [id, period] = no.split(':');
  if (id && period) return { contract: id, period };
  const approval = await store.approvals.get(scope, no);
  if (approval?.record.type !== 'quarterly-report') return undefined;
  const contract = approval.subject.id;
  return { contract, period: approval.record.id.slice(contract.length + 1) };
};

export const reportPage = async (
  { c, deps, path, show }: Visit,
  holder: DocumentHolder,
): Promise<Response | undefined> => {
  const { ref, scope, locale } = holder;
  const t = linkMessages(locale);
  const title = t(`document.${ref.kind}`);
  const format = formatOf(c);
  const file = findReport(ref.kind, format ?? 'html');
  const query = await queryOf(deps.store, holder);
  if (!file || !query) return undefined;
  if (!may(scope, file.permission)) return show(title, html`<p>${t('ownerOnly')}</p>`, 403);
  const [name, rest] =
    'no' in query ? [query.no, query.no] : [periodText(query.period, locale), new URLSearchParams(query)];
  if (!format) {
    const login = await deps.store.identity.logins.byEmail(holder.address);
    const portal = `${deps.consoleUrl}${consolePaths[ref.kind]}${rest}`;
    return show(
      `${title} ${name}`,
      html`<p><a class="button" href="${path}?format=html">${t('read')}</a></p>
<p><a class="button plain" href="${path}?format=pdf">${t('download')}</a></p>
${login?.tenant === ref.tenant ? html`<p><a href="${portal}">${t('portal')}</a></p>` : ''}`,
    );
  }
  const response = await reportFile(deps, holder, file, query);
  if (format === 'pdf') {
    const customer = await deps.store.registers.get(vendorOf(scope), 'customers', ref.customer);
    response.headers.set(
      'Content-Disposition',
      savedAs(`${customer?.name ?? ref.customer} ${title} ${name}.pdf`),
    );
  }
  return response;
};
