import { recalculationLines } from '@perennial/compose/recalculation';
import { recalculationSummary } from '@perennial/compose/summary/contract';
import type { Contract } from '@perennial/domain/contracts/contract/rules';
import { costOf } from '@perennial/domain/contracts/recalculation/schema';
import { DomainError } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { recalculationMessages } from '@perennial/messages/contracts/recalculation';
import { signedAmountText } from '@perennial/messages/format/money';
import { msg } from '@perennial/messages/message';
import type { Locale } from '@perennial/messages/translate';
import { startOf } from '@perennial/store/contracts/contract/effective';
import type { UseCaseDeps } from '../../../deps.ts';
import { requestConcession } from '../../concession/actions/request.ts';

/** Asks the customer's owner to sign the oldest recalculation that costs them more. The vendor may also let it rest. */
export const requestRecalculation = async (
  deps: Pick<UseCaseDeps, 'store'>,
  scope: Scope,
  contract: Contract,
): Promise<string> => {
  const found = (await deps.store.recalculations.list(scope, contract.id)).find(
    ({ signedAt, lines }) => signedAt === undefined && lines.some(({ needsSignature }) => needsSignature),
  );
  if (!found)
    throw new DomainError(
      'record.illegalTransition',
      msg('entitlement.nothingToSign', { contract: contract.id }),
    );
  const { id, currency, at } = found;
  const lines = found.lines.filter(({ needsSignature }) => needsSignature);
  const amount = costOf(lines);
  const textIn = (locale: Locale): string =>
    recalculationMessages(locale)('statement', {
      id,
      cost: signedAmountText(amount, currency, locale),
      lines: recalculationLines({ currency, lines, signedAt: at }, locale).join('\n'),
    });
  return requestConcession(deps, scope, {
    kind: 'recalculation',
    change: { id, lines },
    customer: contract.customer,
    contract: contract.id,
    about: id,
    title: id,
    statement: { 'zh-CN': textIn('zh-CN'), 'en': textIn('en') },
    summary: recalculationSummary(contract, lines, currency),
    cost: { amount, currency },
    affects: { from: startOf(contract), to: at },
  });
};
