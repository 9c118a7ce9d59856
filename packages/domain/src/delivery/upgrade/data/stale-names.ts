/** Triggers, routines and events that still name a table or column which the upgrade removed. */
import { msg, type Text } from '@perennial/messages/message';
import type { DataScope } from './expectation.ts';
import { matches, qualified } from './names.ts';
import { idOf } from './object-differences.ts';
import { type Databases, databasesIn } from './reading.ts';
import type { ObjectList, RemovedName, StoredObject } from './schema.ts';

export const hasPrograms = (schema: ObjectList | undefined): boolean =>
  schema?.objects.some(({ type }) => ['trigger', 'routine', 'event'].includes(type)) ?? false;

const relationsIn = ({ objects }: ObjectList): Map<string, StoredObject> =>
  new Map(
    objects
      .filter(({ type }) => ['table', 'foreign-table', 'view'].includes(type))
      .map((one) => [one.name, one]),
  );

/** A table that a view of the same name replaces is not removed. */
export const removedNames = (earlier: ObjectList, later: ObjectList): RemovedName[] => {
  const remaining = relationsIn(later);
  return [...relationsIn(earlier)].flatMap(([table, { type, columns = [] }]): RemovedName[] => {
    const now = remaining.get(table);
    if (!now) return later.hiddenTypes.includes(type) ? [] : [{ table }];
    const kept = new Map(now.columns ?? columns);
    return columns.filter(([column]) => !kept.has(column)).map(([column]) => ({ table, column }));
  });
};

export const withStaleNames = (schema: ObjectList, found: ObjectList): ObjectList => {
  const byId = Map.groupBy(found.objects, idOf);
  const objects = schema.objects.map((one) => {
    const stale = byId.get(idOf(one))?.flatMap((same) => same.stale ?? []);
    return stale ? { ...one, stale, isBroken: stale.some(({ isCertain }) => isCertain) } : one;
  });
  return { ...schema, objects };
};

export const staleLines = (reading: Databases, { coverage }: DataScope): Text[] =>
  [...databasesIn(reading)].flatMap(([database, { schema }]) =>
    (schema?.objects ?? []).flatMap((one) => {
      const { type, name, stale, isBroken } = one;
      if (
        !stale?.length ||
        coverage.excludedObjects.some((pattern) => matches(pattern, idOf(one)) || matches(pattern, name))
      )
        return [];
      return msg(isBroken ? 'comparison.stale' : 'comparison.maybeStale', {
        object: msg('comparison.object', { type, name: qualified(database, name) }),
        names: stale.filter(({ isCertain }) => isCertain === isBroken).map((used) => used.name),
      });
    }),
  );
