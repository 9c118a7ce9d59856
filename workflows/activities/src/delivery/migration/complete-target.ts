/**
 * After the load: builds indexes and foreign keys, restores suspended keys, and validates all constraints.
 */

import { introspect } from '@perennial/connectors/database/postgres/introspect';
import { toScratch } from '@perennial/connectors/database/rehearsal/copy-schema';
import {
  alter,
  type Constraint,
  listConstraints,
  markCycles,
  repairOf,
  type Written,
} from '@perennial/connectors/database/target/constraints';
import { createDdlLedger } from '@perennial/connectors/database/target/ledger';
import {
  DdlRefused,
  type DdlTarget,
  pendingOf,
  runDdl,
  runScript,
} from '@perennial/connectors/database/target/run-ddl';
import { violationsOf } from '@perennial/connectors/database/target/violations';
import type { StepResult } from '@perennial/definitions/delivery/migration/activities';
import { orderOf } from '@perennial/domain/delivery/migration/check/order';
import { evidenceOf } from '@perennial/domain/delivery/migration/message';
import { writtenTables } from '@perennial/domain/delivery/migration/plan/written-tables';
import {
  headOf,
  parseKeyStatement,
  redirected,
  statementsOf,
  unvalidatedBy,
} from '@perennial/domain/delivery/migration/target/statements';
import type { CheckResult } from '@perennial/domain/delivery/migration/verdict/rules';
import { asEvidence } from '@perennial/messages/message';
import { isTransient } from './is-transient.ts';
import { prepareMapping } from './mapping/shared-tables.ts';
import type { OpenRun } from './run-context.ts';
import { stepResultOf } from './step-result.ts';

const writtenOf = ({ run, schema, plan }: OpenRun): Written => ({ run, schema, tables: writtenTables(plan) });

/** Records the constraints that exist now, and which foreign keys close a cycle. */
const recordConstraints = async (run: OpenRun): Promise<Constraint[]> => {
  const written = writtenOf(run);
  await createDdlLedger(run.target);
  const constraints = await listConstraints(run.target, written);
  const { suspended } = orderOf(
    run.plan,
    await introspect(run.target, run.schema, written.tables, ['sizes']),
  );
  await markCycles(run.target, written, suspended);
  return constraints;
};

/** Records the target as it is before the first row is copied. */
export const prepareTarget = async (run: OpenRun): Promise<void> => {
  await recordConstraints(run);
  await prepareMapping(run);
};

/** Ids may hold only some characters, and findings are accepted by their id. */
const idOf = (...names: string[]): string =>
  `constraint.${names.join('.').replaceAll(/[^\p{L}\p{N}._-]/gu, '')}`.slice(0, 100);

const refusal = (error: DdlRefused, id = 'ddl'): CheckResult => ({
  level: 'L0',
  id,
  verdict: 'failed',
  ...asEvidence(error.text),
});

/** A refused statement blocks the run with its reason; retrying it unchanged would not help. */
export const unlessDdlRefused = (step: Promise<StepResult>): Promise<StepResult> =>
  step.catch((error: unknown) => {
    if (error instanceof DdlRefused) return stepResultOf([refusal(error)]);
    throw error;
  });

/** Findings reach the workflow's history, which holds no business data. Generated ids are enough to find a row. */
const isSurrogate = (value: string): boolean => /^(-?\d{1,10}|[0-9a-f-]{36})$/.test(value);

const violationCodes = ['23503', '23505'];
/** A foreign key whose unique key has not been built yet. */
const noUniqueKey = '42830';

type Attempt = { statement: string; apply: () => Promise<void> };

/** Undefined if the violation is transient and `strict` is not set: the key is built later, at the latest in the freeze. */
const explain = async (
  run: OpenRun,
  statement: string,
  error: DdlRefused,
  { strict, signal }: { strict: boolean; signal: AbortSignal },
): Promise<CheckResult | undefined> => {
  const key = parseKeyStatement(statement, run.liveSchema);
  if (key === undefined) return refusal(error, idOf(headOf(statement).replaceAll(' ', '-')));
  const id = idOf(key.table, key.name);
  if (!violationCodes.includes(error.code ?? '')) return refusal(error, id);
  const { rows, values } = await violationsOf(run.target, run.schema, key);
  if (rows === 0) return refusal(error, id);
  if (!strict && (await isTransient(run, key, values, signal))) return undefined;
  const first = values.slice(0, 3);
  const shown = first.flat().every(isSurrogate)
    ? ` = ${first.map((value) => value.join('/')).join(', ')}`
    : '';
  const params = { name: key.name, table: key.table, rows, examples: key.columns.join('/') + shown };
  const message = key.parent
    ? evidenceOf('target.constraint.orphans', { ...params, parent: key.parent.table })
    : evidenceOf('target.constraint.duplicates', params);
  return { level: 'L0', id, verdict: 'failed', ...message };
};

const resultOf = (
  { relation: table, name, definition, state }: Constraint,
  unvalidated: ReadonlySet<string | undefined>,
): CheckResult => {
  const check = { level: 'L0', id: idOf(table, name) } as const;
  if (state === 'valid')
    return { ...check, verdict: 'passed', ...evidenceOf('target.constraint.valid', { definition }) };
  if (state === 'unvalidated' && unvalidated.has(name))
    return { ...check, verdict: 'passed', ...evidenceOf('target.constraint.asSigned', { definition }) };
  const message =
    state === 'unvalidated' || state === 'unenforced'
      ? evidenceOf('target.constraint.invalid', { table, name })
      : evidenceOf('target.constraint.missing', { table, name, definition });
  return { ...check, verdict: 'failed', ...message };
};

/**
 * One result per constraint and per statement that failed. `final`: no further change will be applied, so nothing may
 * be left for later. Safe to repeat.
 */
export const completeTarget = async (
  run: OpenRun,
  { final, signal }: { final: boolean; signal: AbortSignal },
): Promise<CheckResult[]> => {
  const { target: client, schema, liveSchema, plan } = run;
  const { beforeLoad, afterLoad, atCutover } = plan.createTarget ?? {};
  const written = writtenOf(run);
  const isRehearsal = schema !== liveSchema;
  const ddl: DdlTarget = {
    run: run.run,
    schema,
    ...(isRehearsal && {
      scratch: toScratch({ from: liveSchema, to: schema, tables: written.tables, beforeLoad }),
    }),
  };
  const late = statementsOf(atCutover);
  const unvalidated = new Set(late.map(unvalidatedBy));
  await createDdlLedger(client);
  const before = await listConstraints(client, written);
  const broken = before.filter(
    ({ state, name }) => state === 'suspended' || (state === 'unvalidated' && !unvalidated.has(name)),
  );
  const pending = await pendingOf(client, run.run, statementsOf(afterLoad));
  const attempts: Attempt[] = [
    ...pending.map((statement) => ({ statement, apply: () => runDdl(client, ddl, [statement]) })),
    ...broken.map((constraint) => {
      const statements = repairOf(constraint);
      return { statement: statements[0], apply: () => alter(client, schema, statements) };
    }),
  ];
  const failures: CheckResult[] = [];
  let isWhole = true;
  for (const { statement, apply } of attempts)
    try {
      signal.throwIfAborted();
      await apply();
    } catch (error) {
      if (!(error instanceof DdlRefused)) throw error;
      const follows: boolean = !isWhole && error.code === noUniqueKey;
      const live = isRehearsal ? unscratched(statement, schema.slice(liveSchema.length)) : statement;
      const failure = follows ? undefined : await explain(run, live, error, { strict: final, signal });
      if (failure) failures.push(failure);
      isWhole = false;
    }
  if ((final || isRehearsal) && isWhole)
    await runScript(client, ddl, late).catch((error: unknown) => {
      if (!(error instanceof DdlRefused)) throw error;
      failures.push(refusal(error));
    });
  let after = before;
  if (pending.length > 0 && !final) after = await recordConstraints(run);
  else if (attempts.length + late.length > 0) after = await listConstraints(client, written);
  // Those that could not be restored are among the failures, or wait for the freeze.
  const settled = after.filter(({ state }) => state !== 'suspended' || (final && failures.length === 0));
  return [...failures, ...settled.map((constraint) => resultOf(constraint, unvalidated))];
};

/** The catalog of a rehearsal names other schemas by their scratch copies. */
const unscratched = (statement: string, suffix: string): string =>
  redirected(statement, (name) => (name.endsWith(suffix) ? name.slice(0, -suffix.length) : undefined));
