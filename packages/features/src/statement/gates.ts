import { vendorOf } from '@perennial/domain/scope/rules';
import { superseded } from '@perennial/feature-kit/gate/facts';
import { msg } from '@perennial/messages/message';
import type { Describe, GatesOf } from '../gate.ts';
import type { meta } from './meta.ts';
import type { Statement } from './model.ts';
import { draftStatement } from './queries/read.ts';

/** Whether its period now closes with another balance, as after a payment that was recorded late. */
const isOutdated = async (
  ...[store, asker, { subject, state, openedAt }]: Parameters<Describe>
): Promise<boolean> => {
  const scope = vendorOf(asker);
  const record = state === 'pending' && (await store.statements.get(scope, subject.id));
  const contract = record && (await store.contracts.get(scope, record.contract));
  if (!record || !contract) return false;
  const { period, currency, closing }: Statement = JSON.parse(record.text);
  const { statement } = await draftStatement(
    store,
    scope,
    contract,
    { period: period.name, currency },
    openedAt,
  );
  return statement.closing !== closing || statement.unknownBefore !== undefined;
};

export const gates: GatesOf<typeof meta> = {
  statement: {
    facts: {
      permission: 'fee.read',
      describe: async (...args) => ((await isOutdated(...args)) ? superseded : undefined),
    },
    whyStale: async (...args) => (await isOutdated(...args)) && msg('statement.outdated'),
  },
};
