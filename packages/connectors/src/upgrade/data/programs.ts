/** Lists the triggers, routines and events that name something removed. Their bodies are not returned. */
import type { DatabaseEngine } from '@perennial/domain/delivery/site-data/rules';
import type { ObjectList, RemovedName } from '@perennial/domain/delivery/upgrade/data/schema';
import { folded } from '@perennial/domain/platform/sql/tokens';
import type { Query } from './catalogue.ts';
import { withCatalogue } from './postgres-definitions.ts';
import { staleNamesIn } from './program-references.ts';

const isSql = "prolang IN (SELECT oid FROM pg_language WHERE lanname IN ('sql', 'plpgsql'))";

/** `programs` return a type, a name, a body, the parameters' names and a trigger's table. */
const queries = {
  mysql: {
    home: 'SELECT DATABASE()',
    columns: 'SELECT table_name, column_name FROM information_schema.columns WHERE table_schema = DATABASE()',
    programs: [
      `SELECT 'trigger', trigger_name, action_statement, '', event_object_table
        FROM information_schema.triggers WHERE event_object_schema = DATABASE()`,
      `SELECT 'routine', routine_name, routine_definition, list FROM information_schema.routines
        LEFT JOIN (SELECT specific_name AS program, GROUP_CONCAT(parameter_name) AS list FROM information_schema.parameters
          WHERE specific_schema = DATABASE() GROUP BY specific_name) p ON program = routine_name WHERE routine_schema = DATABASE()`,
      "SELECT 'event', event_name, event_definition FROM information_schema.events WHERE event_schema = DATABASE()",
    ],
  },
  postgresql: {
    home: "SELECT 'public'",
    columns: `${withCatalogue} SELECT name, attname FROM relations JOIN pg_attribute ON attrelid = id AND attnum > 0 AND NOT attisdropped`,
    programs: [
      `${withCatalogue} SELECT 'trigger', tgname, prosrc, '', name FROM pg_trigger JOIN relations ON id = tgrelid
        JOIN pg_proc p ON p.oid = tgfoid WHERE tgenabled <> 'D' AND ${isSql}`,
      `${withCatalogue} SELECT 'routine', name, prosrc, array_to_string(proargnames, ',') FROM routines
        WHERE prorettype <> 'trigger'::regtype AND ${isSql}`,
    ],
  },
};

export const stalePrograms =
  (removed: readonly RemovedName[]) =>
  async (query: Query, engine: DatabaseEngine): Promise<ObjectList> => {
    const sql = queries[engine];
    const fold = (name: string | null | undefined): string => folded(engine, name ?? '');
    const tables = Map.groupBy(await query(sql.columns), ([table]) => fold(table));
    const columns = new Map([...tables].map(([table, rows]) => [table, rows.map((row) => fold(row[1]))]));
    const schema = { engine, columns, home: fold((await query(sql.home))[0]?.[0]) };
    // A body that the account may not read can use any of them.
    const unread = removed
      .slice(0, 10)
      .map(({ table, column }) => ({ name: column ? `${table}.${column}` : table, isCertain: false }));
    const objects: ObjectList['objects'] = [];
    for (const text of sql.programs)
      for (const [type, name, body, parameters, table] of await query(text)) {
        if (!type || !name) continue;
        const stale =
          typeof body === 'string'
            ? staleNamesIn(
                { body, parameters: parameters?.split(',') ?? [], table: table ?? undefined },
                removed,
                schema,
              )
            : unread;
        if (stale.length > 0)
          objects.push({ type, name: table ? `${table}.${name}` : name, hash: '', stale });
      }
    return { objects, unknown: [], hiddenTypes: [] };
  };
