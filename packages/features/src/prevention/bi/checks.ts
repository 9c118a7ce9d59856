import type { Site } from '@perennial/domain/customers/register/schema';
import type { SiteCheck } from '@perennial/domain/prevention/probe/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { Store } from '../../store.ts';
import { mappingsOf } from './actions/query.ts';
import { inBoth } from './messages.ts';
import { boundMetrics, mappingAt } from './rules/mapping.ts';
import { statementsOf } from './rules/statement.ts';

/** Each mapped metric has two checks: its sums, and the rows behind them. */
export const checksAt = async (store: Store, scope: Scope, site: Site): Promise<SiteCheck[]> => {
  const file = mappingAt(await mappingsOf(store, scope), site)?.file;
  return (file ? boundMetrics(file) : []).flatMap((metric) =>
    (['sums', 'rows'] as const).flatMap((kind) => {
      const statement = file && statementsOf(file, metric)?.[kind];
      const { zh, en } = inBoth((t) => t(`check.${kind}`, { metric: t(`${metric}.name`) }));
      return statement ? { id: statement.id, name: `${zh} / ${en}`, probe: statement.probe } : [];
    }),
  );
};
