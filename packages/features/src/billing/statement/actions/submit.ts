import { periodDates } from '@perennial/domain/contracts/attainment/period';
import type { Contract } from '@perennial/domain/contracts/contract/rules';
import { DomainError } from '@perennial/domain/errors';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { dateAt } from '@perennial/domain/time/dates';
import { requestSignature } from '@perennial/feature-kit/gate/request';
import { signedAmountText } from '@perennial/messages/format/money';
import { msg } from '@perennial/messages/message';
import type { Locale } from '@perennial/messages/translate';
import type { UseCaseDeps } from '../../../deps.ts';
import { accountMessages } from '../messages.ts';
import type { LoadedStatement } from '../model.ts';
import { confirmationOf } from '../queries/confirmation.ts';
import { type Asked, draftStatement, submissionOf } from '../queries/read.ts';
import { loadSubmitted } from '../queries/submitted.ts';
import { statementSummary } from '../summary.ts';
import { postLedger } from './post.ts';

type Deps = Pick<UseCaseDeps, 'store' | 'now'> & {
  withdraw: (approval: string, replacedBy: string) => Promise<void>;
};

/**
 * Freezes the statement of a period up to today, or the bill of one that has not begun. Withdraws the pending ones that
 * overlap it, and asks the customer's owner to confirm it. Safe to repeat.
 */
export const submitStatement = async (
  { store, now, withdraw }: Deps,
  scope: Scope,
  contract: Contract,
  asked: Asked,
): Promise<LoadedStatement> => {
  const [days, today] = [periodDates(asked.period), dateAt(contract.timeZone, now())];
  if (days.from > today && days.from > contract.to)
    throw new DomainError('report.early', msg('statement.periodOpen', { period: asked.period }));
  const period = days.from <= today && today < days.to ? `${days.from}..${today}` : asked.period;
  const ledger = await postLedger(store, scope, contract.customer, now());
  const draft = await draftStatement(store, scope, contract, { ...asked, period }, now(), ledger);
  const known = submissionOf(draft);
  if (known?.state === 'confirmed' || known?.state === 'pending') return known;
  const { statement, text, hash, entries, paidSince, submitted } = draft;
  const { from, to } = statement.period;
  if (statement.unknownBefore)
    throw new DomainError('report.early', msg('statement.beforeOpening', { date: statement.unknownBefore }));
  const record = await store.statements.create(
    scope,
    {
      customer: contract.customer,
      contract: contract.id,
      from,
      to,
      text,
      hash,
      ...(statement.isAdvance && { isAdvance: true }),
      lastEntry: entries.length,
      openedAt: now(),
    },
    'submitted',
  );
  for (const { state, approval, statement: other } of submitted) {
    const overlaps =
      other.currency === statement.currency && other.period.from <= to && from <= other.period.to;
    if (state === 'pending' && approval && overlaps) await withdraw(approval, record.no);
  }
  const textIn = (locale: Locale): string =>
    accountMessages(locale)(statement.isAdvance ? 'billConsent' : 'consent', {
      no: record.no,
      contract: contract.id,
      from,
      to,
      closing: signedAmountText(statement.closing, statement.currency, locale),
    });
  await requestSignature({ store }, scope, {
    ...confirmationOf(record),
    title: `${record.no} · ${contract.id} · ${period}`,
    statement: { 'zh-CN': textIn('zh-CN'), 'en': textIn('en') },
    summary: statementSummary(record.no, contract, draft),
    // An author cannot sign, and the owner may have submitted it.
    author: { id: systemActor.id, name: 'Perennial' },
    openedAt: now(),
  });
  return { ...(await loadSubmitted(store, record)), paidSince };
};
