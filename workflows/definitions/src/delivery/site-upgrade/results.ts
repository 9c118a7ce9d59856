/** Handles activity results. Anything but a full pass blocks the site or rolls it back. */

import { verdictOf } from '@perennial/domain/delivery/migration/verdict/rules';
import { losesData } from '@perennial/domain/delivery/upgrade/loss/rules';
import { isRehearsal, isRollingBack, type StepRun } from '@perennial/domain/delivery/upgrade/site/rules';
import {
  asEvidence,
  asReason,
  clauses,
  evidenceIn,
  labelled,
  msg,
  type Text,
  toField,
} from '@perennial/messages/plain';
import { type Action, isDown, nextAction } from './actions.ts';
import type { Measurement, SiteAnswer, SiteResult, WindowResult } from './activities.ts';
import { leaveWindow, nextSoakCheck } from './advance.ts';
import { block, type Draft } from './draft.ts';
import { requestRollback } from './hold.ts';
import { moveSlot } from './postpone.ts';
import { mayRestore, restore, startRollback } from './rollback.ts';
import { endCopy, notePaged } from './safety-copy.ts';
import { failureReason } from './stall.ts';
import type { Current } from './state.ts';
import { mayAutoRollBack } from './time.ts';
import { mustNotRepeat } from './unknown-result.ts';
import { noteWriters } from './writer-hold.ts';

/** A check's finding can be waived; unfinished work cannot. */
const isWaivable = ({ does }: Action): boolean => !['run', 'undo', 'count', 'deliver'].includes(does);

export const writeResult = (
  { state: { record }, now }: Draft,
  action: Action,
  { id, verdict, tookMs, warning, reported, ...result }: SiteResult,
): void => {
  const run: StepRun = {
    id,
    stage: action.stage,
    verdict,
    ...asEvidence({ ...evidenceIn(result), message: result.evidence.slice(0, 300) }),
    at: now,
    tookMs,
    ...(warning && { warning }),
    ...(reported && { reported }),
  };
  const before = record.steps.findIndex((step) => step.id === id && step.stage === action.stage);
  // Going without one safety copy does not excuse the next.
  const accepted = action.does === 'copy' ? undefined : record.steps[before]?.accepted;
  if (before === -1) record.steps.push(run);
  else record.steps[before] = { ...run, ...(accepted ? { accepted } : {}) };
  if (action.does !== 'undo' || verdict !== 'passed') return;
  for (const step of record.steps) if (step.id === id && step.stage !== 'rollback') step.undoneAt = now;
};

/** Results that neither passed nor were accepted earlier. */
const openOf = (
  { state: { record, terms } }: Draft,
  action: Action,
  results: readonly SiteResult[],
): SiteResult[] => {
  const isAccepted = ({ id }: SiteResult): boolean =>
    record.steps.some((step) => step.id === id && step.stage === action.stage && step.accepted);
  const open = results.filter((r) => r.verdict !== 'passed' && !isAccepted(r));
  const isLeftToPeople =
    ['preflight', 'verify', 'watch'].includes(action.does) &&
    terms.manual?.after.some(({ kind }) => kind === 'version');
  return results.length > 0 || isLeftToPeople
    ? open
    : [{ id: action.name, verdict: 'inconclusive', ...asEvidence(msg('health.nothingMeasured')), tookMs: 0 }];
};

/** Some checks report only when they fail, so a retry that passes does not overwrite them. A failed undo stays on record. */
const dropSuperseded = ({ state: { record } }: Draft, { stage, name }: Action): void => {
  const isSuperseded = (step: StepRun): boolean =>
    step.stage === stage &&
    step.verdict !== 'passed' &&
    !step.accepted &&
    (stage !== 'rollback' || step.id === name);
  record.steps = record.steps.filter((step) => !isSuperseded(step));
};

export const completeAction = (draft: Draft, action: Action): void => {
  const { state, now } = draft;
  const { record } = state;
  const again = action.stage === 'soak' ? nextSoakCheck(state, now) : undefined;
  if (again !== undefined && state.watch) {
    state.watch.nextAt = again;
    return;
  }
  state.done.push(action.name);
  const run = record.stages.at(-1);
  if (run && run.endedAt === undefined && nextAction(state)?.stage !== run.stage) run.endedAt = now;
  if (isRehearsal(record) && action.stage === 'verify' && action.does === 'verify')
    startRollback(draft, { cause: 'rehearsed', ...toField('reason', msg('site.rollbackRehearsed')) });
};

/** Handles a window overrun: rolls back if users are offline, then retries in another window. */
const handleOverrun = (draft: Draft, action: Action, why: Text): void => {
  const { state } = draft;
  const { record } = state;
  // The action was cut short, so raise its estimate.
  record.took[action.name] = Math.ceil(1.5 * (record.took[action.name] ?? 0));
  if (isDown(action)) requestRollback(draft, { cause: 'window', ...toField('reason', why) });
  else {
    record.attempt += 1;
    leaveWindow(draft, action);
  }
};

const blockOn = (draft: Draft, action: Action, open: readonly SiteResult[]): void => {
  for (const { id, verdict, isBinding, ...result } of open)
    block(draft, {
      step: action.name,
      finding: id,
      ...(verdict === 'passed' ? {} : { verdict }),
      ...asReason(result),
      waivable: isWaivable(action) && !isBinding,
      ...(mustNotRepeat(draft.state, action) &&
        (verdict === 'inconclusive' || action.does === 'run') && { mayHaveRun: true }),
    });
};

/** A failure during downtime triggers a rollback. An inconclusive result waits for a person. */
const stop = (
  draft: Draft,
  action: Action,
  open: readonly SiteResult[],
  { bound, endsBy }: Current,
): void => {
  const { state, now } = draft;
  const why = clauses(open.map((result) => labelled(result.id, evidenceIn(result))));
  // A report may be a mistake, and its person may still be at the site.
  const isGate = !action.task && (isDown(action) || mayAutoRollBack(state, action, now));
  if (bound === 'window' && now >= endsBy) handleOverrun(draft, action, why);
  else if (!isRollingBack(state.record) && isGate && verdictOf(open) === 'failed')
    requestRollback(draft, { cause: 'gate', ...toField('reason', why) });
  else if (mayRestore(state, action) && verdictOf(open) === 'failed') restore(draft);
  else blockOn(draft, action, open);
  if (action.does === 'copy') notePaged(draft);
  // The findings stay open if the rollback is withdrawn.
  if (state.record.heldRollback) blockOn(draft, action, open);
};

const noteData = (
  { state: { record } }: Draft,
  { results, undoMayLose, comparison, loss }: SiteAnswer,
): void => {
  const { rollback } = record;
  if (undoMayLose) record.undoMayLose = true;
  if (!rollback || !isRollingBack(record)) return;
  if (comparison) rollback.comparison = comparison;
  if (!loss || verdictOf(results) !== 'passed' || (rollback.guard === 'count' && !losesData(loss))) return;
  rollback.loss = loss;
  // Users wrote between the first count and going offline, and nobody has signed for that.
  if (rollback.guard === 'count') rollback.reopening = 'hold';
};

export const handleResult = (draft: Draft, key: string, answer: SiteAnswer & Partial<Measurement>): void => {
  const { state, now } = draft;
  const { record, current } = state;
  const action = nextAction(state);
  if (current?.key !== key || !action) return;
  delete state.current;
  const isStillUnknown = mustNotRepeat(state, action) && verdictOf(answer.results) === 'inconclusive';
  if (state.interrupted?.name === action.name && state.interrupted.stage === action.stage && !isStillUnknown)
    delete state.interrupted;
  record.took[action.name] = now - current.since;
  for (const result of answer.results) writeResult(draft, action, result);
  if (answer.measured && action.does === 'preflight') record.baseline = answer.measured;
  if (answer.measured && action.does === 'measure') record.before = answer.measured;
  noteData(draft, answer);
  noteWriters(draft, answer, current.since);
  const open = openOf(draft, action, answer.results);
  if (open.length === 0) dropSuperseded(draft, action);
  if (open.length > 0) stop(draft, action, open, current);
  else if (action.does === 'copy') endCopy(draft, { at: current.since, caveats: [], ...answer.copy });
  else completeAction(draft, action);
};

/** A failed activity's effect is unknown, so it counts as inconclusive. */
export const handleFailure = (draft: Draft, key: string, reason: Text): void => {
  const { state } = draft;
  if (state.asking?.key === key) {
    delete state.asking;
    block(draft, { step: 'window', ...toField('reason', reason), waivable: false });
    return;
  }
  const action = nextAction(state);
  if (state.current?.key !== key || !action) return;
  const id = 'step' in action ? action.step.id : action.name;
  const result = {
    id,
    verdict: 'inconclusive',
    ...asEvidence(failureReason(state.record, reason)),
    tookMs: draft.now - state.current.since,
  } as const;
  handleResult(draft, key, { results: [result] });
};

const hours = (ms: number): string => `${Math.ceil(ms / 360_000) / 10} h`;

export const handleWindow = (draft: Draft, key: string, { window }: WindowResult): void => {
  const { state, now } = draft;
  const { record, asking, partly } = state;
  if (asking?.key !== key) return;
  delete state.asking;
  const { window: before } = record;
  delete record.window;
  delete state.askedAt;
  delete state.foundAt;
  if (window) {
    record.window = window;
    state.ahead = window.from > now;
    if (state.ahead) state.askedAt = now;
    else state.foundAt = now;
    // Release the slot to other sites while waiting.
    if (state.ahead) state.turn = false;
    if (state.ahead) moveSlot(draft, window.from);
    // Publish the window now: no event triggers a write before it opens.
    if (state.ahead && before?.from !== window.from) state.reflush = true;
  } else if (!partly && !isRollingBack(record)) state.partly = true;
  else
    block(draft, {
      step: 'window',
      ...toField('reason', msg('site.noWindow', { duration: hours(asking.needMs) })),
      waivable: false,
    });
};
