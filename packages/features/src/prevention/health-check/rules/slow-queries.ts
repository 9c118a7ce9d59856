/** A database's statement counters are cumulative, so the mean of a period comes from the difference between two checks. */

import { minCalls } from '@perennial/domain/prevention/probe/built-in-queries';
import type { ProbeResult } from '@perennial/domain/prevention/probe/rules';
import type { ChecklistItem } from '../rules.ts';
import { inconclusive, judgeProbe, type Verdict, within } from './judge.ts';

/** Any connection makes these, Perennial's own included. Their text is cut at 200 characters, so a catalog's name may be missing. */
const housekeeping = [
  /^(SET|SHOW|START|BEGIN|COMMIT|ROLLBACK|USE|DECLARE|FETCH|CLOSE)\b/i,
  /^SELECT\b(?!.*\bFROM\b).{0,100}$/is,
  /information_schema|\bpg_|@@|avg_timer_wait|trx_started|queryid/i,
];
const isHousekeeping = (text: string | null | undefined): boolean =>
  housekeeping.some((pattern) => pattern.test(text ?? ''));

export const judgeSlowQueries = (
  item: ChecklistItem,
  result: ProbeResult,
  date: string,
  before: Verdict['counters'],
): Verdict => {
  const statements = (result.rows ?? []).flatMap(([, text, id, calls, totalMs]) =>
    id ? { id, text, calls: Number(calls), totalMs: Number(totalMs) } : [],
  );
  if (result.outcome === 'ok' && !result.rows?.length && result.value === undefined)
    return inconclusive('noStatements');
  if (statements.length === 0) return judgeProbe(item, result);
  const counters: Verdict['counters'] = {
    date,
    statements: statements.map(({ id, calls, totalMs }) => [id, calls, totalMs]),
  };
  const earlier = new Map(before?.statements.map(([id, calls, totalMs]) => [id, { calls, totalMs }]));
  const means = statements
    .flatMap(({ id, text, calls, totalMs }) => {
      const old = earlier.get(id);
      // A counter that went down has been reset.
      const from = old && old.calls <= calls && old.totalMs <= totalMs ? old : { calls: 0, totalMs: 0 };
      const count = calls - from.calls;
      return count < minCalls ? [] : { text, ms: Math.round((totalMs - from.totalMs) / count) };
    })
    .sort((a, b) => b.ms - a.ms);
  const [slowest] = means;
  if (!slowest) return { ...inconclusive('noStatements'), counters };
  const verdict = within(
    slowest.ms,
    item,
    means.slice(0, 5).flatMap(({ ms, text }) => (ms > 0 ? `${ms} ms · ${text}` : [])),
  );
  if (verdict.outcome === 'passed' && means.every(({ text }) => isHousekeeping(text)))
    return { ...inconclusive('noStatements'), counters };
  return { ...verdict, note: before ? 'sinceCheck' : 'sinceReset', date: before?.date, counters };
};
