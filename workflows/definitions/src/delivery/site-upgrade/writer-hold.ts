/**
 * When other writers are held and released. Holding is an action of the upgrade and of the rollback. The release is not,
 * because it also runs at a site that is blocked or has failed. Actions wait for it.
 */
import {
  distinctWriters,
  maxWriters,
  openHold,
  releaseCheck,
  type WriterReport,
} from '@perennial/domain/delivery/upgrade/writer-hold/rules';
import { evidenceIn, fromField, msg, toField } from '@perennial/messages/plain';
import type { Answered } from '../../platform/flow/work-tracker.ts';
import { countLoss, holdAction, isDown, nextAction } from './actions.ts';
import type { SiteAnswer } from './activities.ts';
import { block, type Draft } from './draft.ts';
import type { EventMeta } from './end.ts';
import { hasRestoreLeft, hasUndoneNothing, scheduleAnotherCopy } from './safety-copy.ts';

/** Recorded before the step starts, because its outcome may never be known. */
export const beginHold = ({ state, now, emit }: Draft): void => {
  const { record } = state;
  state.heldInAttempt = record.attempt;
  if (openHold(record)) return;
  record.writerHolds = [...(record.writerHolds ?? []), { from: now, writers: [] }];
  emit({ kind: 'writers-held' });
};

/** After a release, and after each retry: somebody may have released the hold at the site. */
export const holdAgain = ({ state }: Draft): void => {
  const { record, done, heldInAttempt, interrupted } = state;
  if (!done.includes(holdAction) || record.heldRollback) return;
  const next = nextAction(state);
  if (!next || !isDown(next)) return;
  // An interrupted step may still be running at the site.
  if (openHold(record) && (heldInAttempt === record.attempt || interrupted)) return;
  // Others may have written since the loss was counted.
  const again = !interrupted && hasUndoneNothing(state) ? [holdAction, countLoss.name] : [holdAction];
  state.done = done.filter((name) => !again.includes(name));
};

/** Others may write from now on, so a rollback counts and saves their writes first. */
const expectWrites = (draft: Draft): void => {
  draft.state.wasUnattended = true;
  if (!hasRestoreLeft(draft.state)) return;
  scheduleAnotherCopy(draft);
  // A new count replaces this, but data that may be half restored cannot be counted again.
  const { loss } = draft.state.record.rollback ?? {};
  const later = msg('site.lossAfterRelease');
  if (!loss || loss.unknown.includes(later.message)) return;
  loss.unknown = [...loss.unknown, later.message];
  loss.messages = [...(loss.messages ?? []), later];
};

const endAtSite = ({ state, now, emit }: Draft, at: number): void => {
  const hold = openHold(state.record);
  if (!hold) return;
  hold.to = Math.min(now, Math.max(hold.from, at));
  hold.releasedAtSite = true;
  emit({ kind: 'writers-released', data: { atSite: true } });
};

/** Adds what a step has printed to the record. `since`: when the step began. */
export const noteWriters = (
  draft: Draft,
  { writers = [], releasedAt }: Partial<WriterReport>,
  since: number,
): void => {
  const { record } = draft.state;
  if (releasedAt !== undefined && openHold(record)?.writers.length) {
    endAtSite(draft, releasedAt);
    expectWrites(draft);
    beginHold({ ...draft, now: since });
  }
  if (writers.length === 0) return;
  let hold = openHold(record);
  if (!hold) {
    // A restore can end sessions although the plan holds nobody.
    hold = { from: since, to: draft.now, writers: [] };
    record.writerHolds = [...(record.writerHolds ?? []), hold];
  }
  const all = distinctWriters([...hold.writers, ...writers]);
  hold.writers = all.slice(0, maxWriters);
  if (all.length > maxWriters) hold.isCut = true;
};

/** Returns whether a release is now running. */
export const startRelease = ({ state }: Draft, by?: string): boolean => {
  if (!openHold(state.record)) return false;
  state.release ??= { key: `${state.record.seq} release`, ...(by && { by }) };
  return true;
};

export const releaseByPerson = (draft: Draft, about: EventMeta): void => {
  draft.emit({ ...about, kind: 'writers-release-requested' });
  expectWrites(draft);
  startRelease(draft, about.actor?.id);
};

/** Users are back at a site that waits, for example for signatures. A loss is still counted under the hold. */
export const releaseIfIdle = (draft: Draft): void => {
  const { record, current } = draft.state;
  const isCounting = record.heldRollback && !record.heldRollback.loss;
  const isIdle = !current && !isCounting && record.downSince === undefined && record.outcome === undefined;
  if (isIdle && !openHold(record)?.failure) startRelease(draft);
};

export const handleRelease = (draft: Draft, result: Answered<SiteAnswer>): void => {
  const { state, now, emit } = draft;
  const { record, release } = state;
  const hold = openHold(record);
  if (release?.key !== result.key || !hold) return;
  delete state.release;
  record.blockers = record.blockers.filter(({ step }) => step !== releaseCheck);
  const { results, writers, releasedAt }: SiteAnswer =
    result.type === 'answered' ? result.answer : { results: [] };
  noteWriters(draft, { writers }, now);
  const failed = results.find(({ verdict }) => verdict !== 'passed');
  const detail = result.type === 'failed' ? fromField('reason', result) : failed && evidenceIn(failed);
  if (detail) {
    hold.failure = detail.message.slice(0, 300);
    state.reflush = true;
    if (record.outcome === undefined)
      block(draft, {
        step: releaseCheck,
        ...toField('reason', msg('site.writersStillHeld', { detail })),
        waivable: false,
      });
    return;
  }
  delete hold.failure;
  if (releasedAt !== undefined) {
    endAtSite(draft, releasedAt);
    return;
  }
  hold.to = now;
  if (release.by) hold.releasedBy = release.by;
  emit({ kind: 'writers-released' });
};
