/** Time budgets within a maintenance window. During downtime, time for a rollback is always reserved. */
import { isRollingBack } from '@perennial/domain/delivery/upgrade/site/rules';
import { checkTimeoutMs, type SiteTerms } from '@perennial/domain/delivery/upgrade/site/terms/rules';
import {
  type Action,
  isDown,
  needsSnapshot,
  rollbackActions,
  saveCopy,
  savesCopies,
  upgradeActions,
} from './actions.ts';
import type { Current, WorkflowState } from './state.ts';

type Timed = Pick<WorkflowState, 'record' | 'terms' | 'done' | 'partly' | 'resumes'>;

const unrehearsedMs = 5 * 60_000;
/** A scratch rehearsal holds nobody, so it gives no estimate. */
const usualHoldMs = 10_000;
const deliveryMs = 6 * 3_600_000;
const readsAllData: readonly Action['does'][] = ['measure', 'compare', 'count'];

export const allowedMs = (
  { compareMs = checkTimeoutMs, writerHoldMs = checkTimeoutMs }: SiteTerms,
  action: Action,
): number => {
  if (action.task) return action.task.timeoutMs;
  if ('step' in action) return action.step.timeoutMs;
  if (action.does === 'hold') return writerHoldMs;
  if (action.does === 'deliver') return deliveryMs;
  return readsAllData.includes(action.does) ? compareMs : checkTimeoutMs;
};

/** The larger of the rehearsal's estimate and this site's last duration. */
const expectedMs = (site: Timed, action: Action): number => {
  const { record, terms } = site;
  // People are not as repeatable as scripts, so a quick rehearsal does not shorten the time that the plan gives them.
  if (action.task) return action.task.timeoutMs;
  if (action.does === 'copy') return terms.safetyCopy?.plannedMs ?? (terms.expectsCopy ? copyMs(site) : 0);
  if (action.does === 'hold')
    return Math.max(terms.expectedMs[action.name] ?? usualHoldMs, record.took[action.name] ?? 0);
  // No rehearsal counts a loss, but it reads the same data.
  const name = action.does === 'count' ? 'invariants' : action.name;
  const known = [terms.expectedMs[name] ?? terms.assumedMs, record.took[name]].filter(
    (ms) => ms !== undefined,
  );
  if (known.length > 0) return Math.min(allowedMs(terms, action), Math.max(...known));
  // The built-in steps may take hours each, which no window of a staging site would hold.
  const isEstimated = record.wave === 0 && terms.compareMs !== undefined;
  return isEstimated ? Math.min(allowedMs(terms, action), unrehearsedMs) : allowedMs(terms, action);
};

const sumOf = (site: Timed, actions: Action[]): number =>
  actions.reduce((sum, action) => sum + expectedMs(site, action), 0);

/** The steps that the safety copy resembles. That of a signed loss is also tested. */
const copySteps = ({ record, terms: { backup, restoreCheck } }: Timed): Action[] =>
  (record.rollback?.guard === 'backup' ? [backup, restoreCheck] : [backup]).map((step) => ({
    name: `run ${step.id}`,
    stage: 'rollback',
    does: 'run',
    step,
  }));

const copyMs = (site: Timed): number =>
  Math.max(sumOf(site, copySteps(site)), site.terms.expectedMs[saveCopy.name] ?? 0);

/** When a running copy pages people. An estimate gets a margin, so that ordinary variation wakes nobody. */
export const copyLateMs = (site: Timed): number =>
  site.terms.safetyCopy?.plannedMs ?? Math.max(60_000, Math.ceil(1.5 * copyMs(site)));

/** Undefined if the site waits for a person however long it takes. Those who signed a loss were promised its copy. */
export const copyWaitMs = ({ record, terms: { safetyCopy, backup } }: Timed): number | undefined =>
  !backup.runBy && safetyCopy?.onFailure === 'restore' && record.rollback?.guard !== 'backup'
    ? safetyCopy.waitMs
    : undefined;

const copyLimitMs = (site: Timed): number => {
  const { backup, restoreCheck, snapshot } = site.terms;
  const stepsMs = Math.max(backup.timeoutMs + restoreCheck.timeoutMs, snapshot?.timeoutMs ?? 0);
  return Math.min(stepsMs, copyLateMs(site) + (copyWaitMs(site) ?? stepsMs));
};

const everyStep = ({ drain, stop, apply, migrate }: SiteTerms): string[] =>
  [drain, stop, ...apply, ...migrate].flatMap((step) => step?.id ?? []);

/** Expected duration of a full rollback. */
export const rollbackMs = (site: Timed): number =>
  sumOf(
    site,
    rollbackActions(site.terms, {
      begun: everyStep(site.terms),
      fromService: false,
      copy: { isDue: savesCopies(site.terms) },
    }),
  );

const downMs = (site: Timed): number =>
  sumOf(site, upgradeActions(site.terms).filter(isDown)) + rollbackMs(site);

/** Expected time until service is restored, plus the rollback reserve. */
const wholeMs = (site: Timed): number =>
  sumOf(
    site,
    upgradeActions(site.terms).filter((action) => !isDown(action) && action.does !== 'watch'),
  ) + downMs(site);

const partMs = (site: Timed, action: Action): number => {
  const { downSince } = site.record;
  if (!isDown(action)) return expectedMs(site, action);
  return downSince === undefined ? downMs(site) : expectedMs(site, action) + rollbackMs(site);
};

/** Time needed to start in a window. The pre-flight runs only if the work after it fits too. */
export const openingMs = (site: Timed): number => {
  if (!site.partly) return wholeMs(site);
  const [look, ...others] = upgradeActions(site.terms);
  const next = others.find(({ name }) => !site.done.includes(name));
  return (look ? expectedMs(site, look) : 0) + (next ? partMs(site, next) : 0);
};

/** Window time needed to start the action; 0 if it needs no window. */
export const windowNeededMs = (site: Timed, action: Action): number => {
  const { rollback, downSince } = site.record;
  if (rollback && isRollingBack(site.record)) {
    const waits = rollback.fromService && !rollback.now && downSince === undefined && isDown(action);
    return waits ? sumOf(site, rollbackActions(site.terms, rollback)) : 0;
  }
  // Only the checks are left, and they disturb nobody.
  if (site.terms.guarded && site.record.reopenedAt !== undefined) return 0;
  if (action.does === 'deliver' || action.does === 'watch' || action.stage === 'restore-service') return 0;
  return action.does === 'preflight' || site.resumes ? openingMs(site) : partMs(site, action);
};

/** Requests the next window that is long enough. */
export const requestWindow = (state: WorkflowState, action: Action): void => {
  state.epoch += 1;
  state.asking = { key: `${state.epoch} window`, needMs: windowNeededMs(state, action) };
};

/** Whether the site is re-checking its open window just before continuing. */
export const isRecheckingWindow = ({
  asking,
  record: { window },
  ahead,
  asks,
  turn,
}: WorkflowState): boolean => asking !== undefined && window !== undefined && !ahead && (turn || !asks);

/** The action's deadline. A script is aborted rather than allowed to overrun the window. A person cannot be. */
export const limitOf = (site: Timed, action: Action, now: number): Pick<Current, 'endsBy' | 'bound'> => {
  const { record } = site;
  const own = now + (action.does === 'copy' ? copyLimitMs(site) : allowedMs(site.terms, action));
  const isFree =
    action.task !== undefined ||
    record.window === undefined ||
    isRollingBack(record) ||
    windowNeededMs(site, action) === 0;
  const left = isFree ? own : (record.window?.to ?? own) - (isDown(action) ? rollbackMs(site) : 0);
  return left < own ? { endsBy: left, bound: 'window' } : { endsBy: own, bound: 'step' };
};

/**
 * Whether a soaking site may roll back automatically: it fits the window and needs no snapshot restore, which would
 * lose users' writes.
 */
export const mayAutoRollBack = (site: Timed, { stage }: Action, now: number): boolean => {
  const { begun, window } = site.record;
  const back = rollbackActions(site.terms, {
    begun,
    fromService: true,
    copy: { isDue: savesCopies(site.terms) },
  });
  return (
    stage === 'soak' &&
    !needsSnapshot(site.terms, begun) &&
    window !== undefined &&
    now + sumOf(site, back) <= window.to
  );
};

/** The instant from which the site looks for a window. */
export const earliestStart = ({ record }: Pick<Timed, 'record'>, now: number): number =>
  Math.max(now, record.postponedTo ?? now);
