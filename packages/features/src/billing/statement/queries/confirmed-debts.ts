import type { Contract } from '@perennial/domain/contracts/contract/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { Store } from '../../../store.ts';
import type { SubmittedStatement } from '../records.ts';

/**
 * When each ended contract's balance was first confirmed: by the vendor, or by the owner in a statement that reaches its
 * end. Without that, an old contract often shows a debt only because nobody entered its payments.
 */
export const confirmedDebts = async (
  store: Store,
  scope: Scope,
  ended: readonly Contract[],
  statements: readonly SubmittedStatement[],
): Promise<Map<string, number>> => {
  const ends = new Map(ended.map(({ id, to }) => [id, to]));
  const last = statements.filter(
    ({ contract, to, isAdvance }) => !isAdvance && to >= (ends.get(contract) ?? '~'),
  );
  const [debts, signed] = await Promise.all([
    store.confirmedDebts.list(scope),
    store.ledgers.confirmations(scope.tenant, last),
  ]);
  const times = [
    ...debts.items.map(({ id, openedAt }) => ({ contract: id, at: openedAt })),
    ...last.map(({ no, contract }) => ({ contract, at: signed.get(no) ?? Infinity })),
  ];
  // Of several entries for a key, the last one stays.
  const latestFirst = times.filter(({ at }) => at < Infinity).sort((a, b) => b.at - a.at);
  return new Map(latestFirst.map(({ contract, at }) => [contract, at]));
};
