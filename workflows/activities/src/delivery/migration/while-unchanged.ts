/** Lets the steps of a freeze share what they derive from the plan and the tables' definitions. */
import type { Plan } from '@perennial/domain/delivery/migration/plan/rules';
import type { SchemaInfo } from '@perennial/domain/delivery/migration/schema-info/rules';
import type { OpenRun } from './run-context.ts';

type Tables = SchemaInfo['tables'];
type Entry<T> = { plan: Plan; targets: Tables; value?: T };

/**
 * Returns a function that finds a run's cache entry. The entry is empty unless the plan and both lists of tables are the
 * same objects as last time, which they are while their own caches hold them.
 */
export const whileUnchanged = <T>(): ((run: OpenRun) => Promise<{ value?: T }>) => {
  const entries = new WeakMap<Tables, Entry<T>>();
  return async ({ plan, sourceInfo, targetInfo }) => {
    const [{ tables: sources }, { tables: targets }] = await Promise.all([sourceInfo(), targetInfo()]);
    const last = entries.get(sources);
    const entry = last?.plan === plan && last.targets === targets ? last : { plan, targets };
    entries.set(sources, entry);
    return entry;
  };
};
