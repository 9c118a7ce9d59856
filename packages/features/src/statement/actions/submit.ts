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
import { confirmationOf, loadSubmitted, statementOf } from '../queries/read.ts';
import { statementSummary } from '../summary.ts';

/** Freezes the statement of an ended period, and asks the customer's owner to sign it. Safe to repeat. */
export const submitStatement = async (
  { store, now, wake }: Pick<UseCaseDeps, 'store' | 'now' | 'wake'>,
  scope: Scope,
  contract: Contract,
  period: string,
): Promise<LoadedStatement> => {
  const found = await statementOf(store, scope, contract, period, now());
  const { statement, text, hash, ledger, state } = found;
  if (state === 'confirmed' || state === 'pending') return found;
  const { from, to } = statement.period;
  if (to >= dateAt(contract.timeZone, now()))
    throw new DomainError('report.early', msg('statement.periodOpen', { period }));
  const record = await store.statements.create(
    scope,
    { customer: contract.customer, contract: contract.id, from, to, text, hash, ledger, openedAt: now() },
    'submitted',
  );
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
