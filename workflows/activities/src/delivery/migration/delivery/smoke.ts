/** A MySQL target's smoke checks are written in its dialect, and run there. */
import { type SmokeCheck, smokeError, smokeResult } from '@perennial/connectors/database/cutover/smoke';
import { isUnavailable } from '@perennial/connectors/database/is-unavailable';
import { reasonOf } from '@perennial/connectors/errors';
import { evidenceOf } from '@perennial/domain/delivery/migration/message';
import { smokeChecksOf } from '@perennial/domain/delivery/migration/plan/smoke';
import type { CheckResult } from '@perennial/domain/delivery/migration/verdict/rules';
import { aliasOf } from '../new-system.ts';
import type { OpenTarget } from '../run-context.ts';
import { withPort } from './mirror.ts';

type Outcome = { check: SmokeCheck } & ({ rows: number } | { error: unknown });

/** Until the cutover, a check sees the target as in service. */
const runChecks = (open: OpenTarget, isSwitched: boolean): Promise<Outcome[]> =>
  withPort(open, async (port) => {
    const count = await port.smokeSession(isSwitched ? undefined : aliasOf(open));
    const outcomes: Outcome[] = [];
    for (const check of smokeChecksOf(open.plan))
      try {
        outcomes.push({ check, rows: await count(check.sql) });
      } catch (error) {
        if (isUnavailable(error)) throw error;
        outcomes.push({ check, error });
      }
    return outcomes;
  });

/** A rehearsal leaves no rows in MySQL, so it finds only errors. */
export const smokeInMysql = async (
  open: OpenTarget,
  when: 'rehearsal' | 'load' | 'cutover',
): Promise<CheckResult[]> =>
  (await runChecks(open, when === 'cutover')).map((outcome) => {
    const { id } = outcome.check;
    if ('error' in outcome) return smokeError(outcome.check, outcome.error);
    return when === 'rehearsal'
      ? { level: 'L3', id, verdict: 'skipped', ...evidenceOf('smoke.afterDelivery', { id }) }
      : smokeResult(outcome.check, outcome.rows);
  });

/** The server's errors, by the path of the check in the plan. */
export const refusedSmokeChecks = async (open: OpenTarget): Promise<Record<string, string>> =>
  Object.fromEntries(
    (await runChecks(open, false)).flatMap((outcome, i) =>
      'error' in outcome ? [[`/cutover/smoke/${i}/sql`, reasonOf(outcome.error)]] : [],
    ),
  );
