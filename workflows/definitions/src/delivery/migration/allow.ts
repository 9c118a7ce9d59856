/** Decides whether a command is allowed now. Synchronous, so that update validators can use it. */

import { blockedCleanUp } from '@perennial/domain/delivery/migration/run/abort/rules';
import type { MigrationCommand } from '@perennial/domain/delivery/migration/run/commands/rules';
import { hasBegunLoad } from '@perennial/domain/delivery/migration/run/load/rules';
import type { MigrationRefusal } from '@perennial/domain/delivery/migration/run/refusals/rules';
import { isLimited } from '@perennial/domain/delivery/migration/run/rules';
import { isPerson } from '@perennial/domain/scope/rules';
import { type Message, msg } from '@perennial/messages/plain';
import { gateOf } from '../../platform/flow/gates.ts';
import { keepsRows } from './keeps-rows.ts';
import { retriedBy } from './retried.ts';
import type { WorkflowState as Whole } from './state.ts';
import { isPastCopying } from './throttle.ts';
import { isCopying } from './work.ts';

/** The part of the state that validation needs. */
type WorkflowState = Pick<Whole, 'record' | 'risks'>;

type Of<N extends MigrationCommand['name']> = Extract<MigrationCommand, { name: N }>;

/** The source is frozen or about to be. */
const isCuttingOver = ({ record: { phase } }: WorkflowState): boolean =>
  phase === 'cut-over' || phase === 'smoke';

const validatePause = (state: WorkflowState): MigrationRefusal | undefined => {
  if (state.record.pausedAt !== undefined) return 'state.paused';
  return isCuttingOver(state) ? 'state.cuttingOver' : undefined;
};

const validateThrottle = (
  { record }: WorkflowState,
  { body }: Of<'throttle'>,
): MigrationRefusal | undefined => {
  if (isPastCopying(record)) return 'phase.copied';
  return body.off === true && !isLimited(record.throttle ?? {}) ? 'throttle.none' : undefined;
};

const validateRetry = (
  { record }: WorkflowState,
  { body: { table } }: Of<'retry'>,
): MigrationRefusal | undefined => (retriedBy(record, table).length > 0 ? undefined : 'blocker.none');

const validateRisk = (
  { record, risks }: WorkflowState,
  { body }: Of<'accept-risk'>,
): MigrationRefusal | undefined => {
  const { table, finding } = body;
  const asked = risks.some((r) => r.body.finding === finding && r.body.table === table);
  return !asked && record.blockers.some((b) => b.waivable && b.finding === finding && b.table === table)
    ? undefined
    : 'finding.none';
};

const editablePhases = ['requirements', 'profile', 'rehearsal', 'approval'];

const validateEdit = ({ record }: WorkflowState, { body }: Of<'edit-plan'>): MigrationRefusal | undefined => {
  if (!editablePhases.includes(record.phase) && !keepsRows(record, body)) return 'phase.loaded';
  if ((body.basedOn ?? record.planHash) !== record.planHash) return 'plan.editedMeanwhile';
  if (body.planHash === record.planHash) return 'plan.same';
  return isCopying(record) ? 'tables.copying' : undefined;
};

const validateReload = (state: WorkflowState, { body }: Of<'reload'>): MigrationRefusal | undefined => {
  const { record } = state;
  if (record.phase === 'hypercare') return 'phase.flipped';
  if (isCuttingOver(state)) return 'state.cuttingOver';
  if (hasBegunLoad(record)) return body.restart ? 'phase.loaded' : undefined;
  return isCopying(record) ? 'tables.copying' : undefined;
};

const unconfirmed = ({ record }: WorkflowState, { body }: Of<'cutover'>): string[] =>
  record.terms.checklist.filter((id) => !body.checklist.includes(id));

const validateCutover = (state: WorkflowState, command: Of<'cutover'>): MigrationRefusal | undefined => {
  const { record } = state;
  const { actor } = command;
  if (record.phase !== 'go-no-go') return 'phase.notGoNoGo';
  if (record.blockers.length > 0) return 'blocker.open';
  if (record.pausedAt !== undefined) return 'state.paused';
  const approval = gateOf(record, 'go-no-go');
  if (approval?.state !== 'approved') return 'approval.missing';
  if (!isPerson(actor)) return 'person.needed';
  if (approval.mayNotExecute.includes(actor.id)) return 'person.executor';
  return unconfirmed(state, command).length > 0 ? 'checklist.incomplete' : undefined;
};

const requireSwitchedOver = (state: WorkflowState): MigrationRefusal | undefined =>
  state.record.phase === 'hypercare'
    ? undefined
    : isCuttingOver(state)
      ? 'state.cuttingOver'
      : 'phase.notFlipped';

const validateRollback = (state: WorkflowState, { actor }: Of<'rollback'>): MigrationRefusal | undefined => {
  const { finish, reverse, terms } = state.record;
  const early = requireSwitchedOver(state);
  if (early) return early;
  if (!isPerson(actor)) return 'person.needed';
  if (finish) return 'state.finishing';
  return reverse?.closedAt !== undefined && terms.policies['rollback-late'] === undefined
    ? 'rollback.closed'
    : undefined;
};

const validateFinish = (state: WorkflowState): MigrationRefusal | undefined => {
  if (state.record.finish) return 'state.finishing';
  return requireSwitchedOver(state) ?? (state.record.blockers.length > 0 ? 'blocker.open' : undefined);
};

const validateCommand = (state: WorkflowState, command: MigrationCommand): MigrationRefusal | undefined => {
  const { record } = state;
  switch (command.name) {
    case 'start':
      return record.phases.length > 0 ? 'state.started' : undefined;
    case 'pause':
      return validatePause(state);
    case 'resume':
      return record.pausedAt === undefined ? 'state.notPaused' : undefined;
    case 'throttle':
      return validateThrottle(state, command);
    case 'abort':
      return record.phase === 'hypercare' ? 'phase.flipped' : undefined;
    case 'retry':
      return validateRetry(state, command);
    case 'accept-risk':
      return validateRisk(state, command);
    case 'edit-plan':
      return validateEdit(state, command);
    case 'reload':
      return validateReload(state, command);
    case 'cutover':
      return validateCutover(state, command);
    case 'rollback':
      return validateRollback(state, command);
    case 'request-sign-off':
      if (!record.isSignOffDue) return 'phase.noSignOffDue';
      return record.blockers.length > 0 ? 'blocker.open' : undefined;
    case 'finish-hypercare':
      return validateFinish(state);
    case 'add-issue':
      return record.issues.includes(command.body.ticket) ? 'issue.known' : undefined;
  }
};

/** Allowed even during an abort or rollback. */
const alwaysAllowed: readonly MigrationCommand['name'][] = ['retry', 'add-issue'];
const beforeStart: readonly MigrationCommand['name'][] = ['start', 'abort', 'edit-plan', 'add-issue'];

export const refusalOf = (state: WorkflowState, command: MigrationCommand): MigrationRefusal | undefined => {
  const { record } = state;
  if (record.outcome !== undefined) return 'state.over';
  if (record.phases.length === 0 && !beforeStart.includes(command.name)) return 'state.ready';
  if (command.name === 'abort' && command.body.skipBlocked && blockedCleanUp(record)) return undefined;
  if (record.abort && !alwaysAllowed.includes(command.name)) return 'state.aborting';
  if (record.rollback && !alwaysAllowed.includes(command.name)) return 'state.rollingBack';
  return validateCommand(state, command);
};

/** Details of a refusal: the unconfirmed checklist items or the blocked steps. */
export const refusalDetail = (
  state: WorkflowState,
  command: MigrationCommand,
  refusal: MigrationRefusal,
): string[] | Message[] | undefined => {
  if (refusal === 'checklist.incomplete' && command.name === 'cutover') return unconfirmed(state, command);
  if (refusal !== 'blocker.open') return undefined;
  return state.record.blockers.map(({ step: migrationStep, table }) =>
    table === undefined
      ? msg('run.stepName', { migrationStep })
      : msg('run.stepOfTable', { migrationStep, table }),
  );
};
