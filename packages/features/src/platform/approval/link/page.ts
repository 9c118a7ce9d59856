/** What the owner reads behind the link: the summary, the report that it is about, and the outcome. */

import { requestIn, type SummaryFact, summaryFacts } from '@perennial/compose/summary/read';
import type { ApprovalRecord } from '@perennial/domain/platform/approval/rules';
import { timeText } from '@perennial/feature-kit/gate/facts';
import type { Markup } from '@perennial/feature-kit/http/link-page';
import { accountChangeMessages } from '@perennial/messages/platform/account-change';
import { confirmationMessages } from '@perennial/messages/platform/confirmation';
import { linkMessages } from '@perennial/messages/platform/personal-link';
import { summaryMessages } from '@perennial/messages/platform/summary';
import { html } from 'hono/html';
import type { Visit } from '../../personal-link/route.ts';
import { readBasis } from '../api/basis/read.ts';
import type { Owner } from './holder.ts';

export type Refused = { text: string; status: 409 | 422 | 503 };

/** The query of the export that is named like the approved record's type. */
export const reportQuery = ({ record, subject }: ApprovalRecord): Record<string, string> | undefined => {
  if (record.type === 'statement' || record.type === 'annual-review') return { no: record.id };
  if (record.type !== 'quarterly-report') return undefined;
  return { contract: subject.id, period: record.id.slice(subject.id.length + 1) };
};

const factList = (facts: readonly SummaryFact[]): Markup =>
  html`<div class="basis"><dl>${facts
    .filter(({ lines }) => lines.length > 0)
    .map(
      ({ label, lines }) => html`<dt>${label}</dt><dd class="written">${lines.join('\n')}</dd>`,
    )}</dl></div>`;

/** The vendor's changes that could have put somebody else in the owner's place. */
const accountChanges = async ({ deps }: Visit, { scope, person, locale }: Owner): Promise<Markup[]> => {
  const changes = await deps.store.identity.accountChanges(scope, [person.id]);
  return changes.map(
    ({ kind, at }) =>
      html`<p class="note">${person.name} · ${accountChangeMessages(locale)(kind)} · ${timeText(at)}</p>`,
  );
};

export const summaryOf = async (visit: Visit, owner: Owner): Promise<Markup> => {
  const { deps, path } = visit;
  const { record, scope, locale } = owner;
  const [s, l] = [summaryMessages(locale), linkMessages(locale)];
  const basis = await readBasis(deps.store, scope, record);
  return html`<p class="written">${requestIn(record, locale)}</p>
${factList(summaryFacts(record, locale))}
${reportQuery(record) && html`<p><a href="${path}?format=html">${l('read')}</a> · <a href="${path}?format=pdf">${l('download')}</a></p>`}
<details><summary>${s('proof')}</summary><p class="written">${record.statement[locale]}</p>
${factList([...(basis?.[locale] ?? []), { label: 'SHA-256', lines: [record.record.hash] }])}</details>
${await accountChanges(visit, owner)}`;
};

/** For an approval that no longer waits for this owner. */
export const outcomeText = ({ record: { signatures, state }, locale }: Owner): string => {
  const t = confirmationMessages(locale);
  const given = signatures.findLast(({ role, void: voided }) => role === 'customer-owner' && !voided);
  const isOverruled = state === 'expired' || (state === 'rejected' && given?.verdict !== 'reject');
  if (isOverruled) return t('closed');
  if (!given) return t('notNeeded');
  const facts = { name: given.by.name, time: timeText(given.at) };
  if (given.verdict === 'reject') return t('objected', { ...facts, reason: given.reason ?? '' });
  return t(given.authentication === 'mailed-code' ? 'confirmed' : 'signed', facts);
};
