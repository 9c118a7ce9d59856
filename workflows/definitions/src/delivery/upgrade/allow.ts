import type { UpgradeCommand } from '@perennial/domain/delivery/upgrade/run/commands/rules';
import type { UpgradeRefusal } from '@perennial/domain/delivery/upgrade/run/refusals/rules';
import { isPerson } from '@perennial/domain/scope/rules';
import { type Message, msg } from '@perennial/messages/plain';
import { hasBegun } from './draft.ts';
import type { WorkflowState } from './state.ts';

const validateCommand = (
  { record, scratchCopy }: WorkflowState,
  command: UpgradeCommand,
): UpgradeRefusal | undefined => {
  const begun = record.waves.filter(hasBegun);
  switch (command.name) {
    case 'start':
      if (record.phases.length === 0) return undefined;
      return record.phase === 'notice' ? 'notice.running' : 'state.started';
    case 'pause':
      return record.pausedAt === undefined ? undefined : 'state.paused';
    case 'resume':
      return record.pausedAt === undefined ? 'state.notPaused' : undefined;
    case 'abort':
      return undefined;
    case 'retry':
      return record.blockers.length > 0 ? undefined : 'blocker.none';
    case 'accept': {
      const { finding } = command.body;
      if (!record.blockers.some((b) => b.waivable && b.finding === finding)) return 'finding.none';
      return isPerson(command.actor) ? undefined : 'person.needed';
    }
    case 'rollback': {
      const { wave } = command.body;
      if (begun.length === 0) return 'rollout.notBegun';
      if (wave !== undefined && !begun.some(({ number }) => number === wave)) return 'wave.none';
      return isPerson(command.actor) ? undefined : 'person.needed';
    }
    case 'replan':
      if ((command.body.basedOn ?? record.planHash) !== record.planHash) return 'plan.editedMeanwhile';
      if (command.body.planHash === record.planHash) return 'plan.same';
      if (scratchCopy) return 'scratch.exists';
      return begun.some(({ sites }) => sites.open > 0) ? 'wave.running' : undefined;
  }
};

const beforeStart: readonly UpgradeCommand['name'][] = ['start', 'abort', 'replan'];

export const refusalOf = (state: WorkflowState, command: UpgradeCommand): UpgradeRefusal | undefined => {
  const { record } = state;
  if (record.outcome !== undefined) return 'state.over';
  if (record.phases.length === 0 && !beforeStart.includes(command.name)) return 'state.ready';
  // An abort waits for the removal of a scratch copy, whose failure a person may accept.
  const unblocks = command.name === 'retry' || (command.name === 'accept' && state.scratchCopy);
  if (record.abort && !unblocks) return 'state.aborting';
  if (record.rollback && command.name !== 'retry' && command.name !== 'abort') return 'state.rollingBack';
  return validateCommand(state, command);
};

/** Adds the end of the notice period to a `notice.running` refusal. */
export const refusalDetail = (
  { record: { noticeUntil } }: WorkflowState,
  _: UpgradeCommand,
  refusal: UpgradeRefusal,
): Message | undefined =>
  refusal === 'notice.running' && noticeUntil !== undefined
    ? msg('upgrade.noticeEnds', { time: new Date(noticeUntil).toISOString() })
    : undefined;
