import type { Contract } from '@perennial/domain/contract/rules';
import { DomainError } from '@perennial/domain/errors';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { dateAt } from '@perennial/domain/time/dates';
import { requestSignature } from '@perennial/feature-kit/gate/request';
import { msg } from '@perennial/messages/message';
import { moneyText } from '@perennial/messages/money';
import type { Locale } from '@perennial/messages/translate';
import type { UseCaseDeps } from '../../deps.ts';
import { accountMessages } from '../messages.ts';
import type { LoadedStatement } from '../model.ts';
import { type Asked, draftStatement, submissionOf } from '../queries/read.ts';
import { confirmationOf, loadSubmitted } from '../queries/submitted.ts';
import { statementSummary } from '../summary.ts';

type Deps = Pick<UseCaseDeps, 'store' | 'now' | 'wake'> & {
  withdraw: (approval: string, replacedBy: string) => Promise<void>;
};

/**
 * Freezes the statement of an ended period, withdraws the pending ones that overlap it, and asks the customer's owner
 * to sign it. Safe to repeat.
 */
export const submitStatement = async (
  { store, now, wake, withdraw }: Deps,
  scope: Scope,
  contract: Contract,
  asked: Asked,
): Promise<LoadedStatement> => {
  const draft = await draftStatement(store, scope, contract, asked, now());
  const known = submissionOf(draft);
  if (known?.state === 'confirmed' || known?.state === 'pending') return known;
  const { statement, text, hash, lastEntry, submitted } = draft;
  const { name: period, from, to } = statement.period;
  if (to >= dateAt(contract.timeZone, now()))
    throw new DomainError('report.early', msg('statement.periodOpen', { period }));
  if (statement.unknownBefore)
    throw new DomainError('report.early', msg('statement.beforeOpening', { date: statement.unknownBefore }));
  const record = await store.statements.create(
    scope,
    { customer: contract.customer, contract: contract.id, from, to, text, hash, lastEntry, openedAt: now() },
    'submitted',
  );
  for (const { state, approval, statement: other } of submitted) {
    const overlaps =
      other.currency === statement.currency && other.period.from <= to && from <= other.period.to;
    if (state === 'pending' && approval && overlaps) await withdraw(approval, record.no);
  }
  const textIn = (locale: Locale): string =>
    accountMessages(locale)('consent', {
      no: record.no,
      contract: contract.id,
      from,
      to,
      closing: moneyText(statement.closing, statement.currency, locale),
    });
  await requestSignature({ store, wake }, scope, {
    ...confirmationOf(record),
    title: `${record.no} · ${contract.id} · ${period}`,
    statement: { 'zh-CN': textIn('zh-CN'), 'en': textIn('en') },
    summary: statementSummary(record.no, contract, statement),
    // An author cannot sign, and the owner may have submitted it.
    author: { id: systemActor.id, name: 'Perennial' },
    openedAt: now(),
  });
  return loadSubmitted(store, record);
};
