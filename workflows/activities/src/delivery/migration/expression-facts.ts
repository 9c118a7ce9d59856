import { withComparer } from '@perennial/connectors/database/expressions/comparer';
import type { MappedTable } from '@perennial/connectors/database/expressions/pairs';
import { inTrial, visitPlanned } from '@perennial/connectors/database/target/preview';
import { tableOf } from '@perennial/domain/delivery/migration/check/find';
import type { ExpressionDifference, PlanFacts } from '@perennial/domain/delivery/migration/check/rules';
import type { Heartbeat } from './heartbeat.ts';
import type { OpenRun } from './run-context.ts';

/** For `migrate validate`, which is interactive. */
const withinMs = 8_000;

/** Evaluates the defaults, checks and generated columns of the plan's tables on both servers. Inside a run (`beats`), all of them. */
export const expressionFacts = async (
  run: OpenRun,
  beats?: Heartbeat,
): Promise<Pick<PlanFacts, 'expressions'>> => {
  const { plan: whole, target: client, schema, resolve } = run;
  const { source: settings, createTarget } = whole;
  if (settings.kind !== 'mysql' && settings.kind !== 'postgres') return {};
  const [source, target] = [await run.sourceInfo(), await run.targetInfo()];
  const tables = whole.tables.flatMap((plan): MappedTable[] => {
    const [from, to] = [tableOf(source, plan.from), tableOf(target, plan.to)];
    return from && to && !from.view ? [{ plan, from, to, timeZone: settings.timeZone }] : [];
  });
  const until = beats ? Number.POSITIVE_INFINITY : Date.now() + withinMs;
  const differences: ExpressionDifference[] = [];
  let postponed = tables.length;
  await withComparer(
    { settings, resolve, reader: run.source, tables: tables.map(({ from }) => from.name) },
    async ({ compare, hasExpressions }) => {
      const visit = async (exists: (name: string) => boolean): Promise<boolean> => {
        for await (const found of compare(
          client,
          schema,
          tables.filter(({ to }) => exists(to.name)),
        )) {
          beats?.signal.throwIfAborted();
          differences.push(...found);
          postponed -= 1;
          if (Date.now() > until) return false;
        }
        return true;
      };
      const planned = new Set(target.planned?.tables);
      const hasTime = await inTrial(client, schema, () => visit((name) => !planned.has(name)));
      const created = tables.filter(({ to }) => planned.has(to.name));
      // Trying the DDL is slow, and what only the target has is in the signed plan.
      if (!created.some(({ from }) => hasExpressions(from.name))) postponed -= created.length;
      else if (hasTime && createTarget)
        await visitPlanned(client, schema, createTarget, (names) =>
          visit((name) => planned.has(name) && names.includes(name)),
        );
    },
  );
  return { expressions: { differences, postponed } };
};
