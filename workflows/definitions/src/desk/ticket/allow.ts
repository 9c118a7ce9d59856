/**
 * Decides whether a command is allowed now, and gives the remedy if not. Synchronous, so that update validators can
 * reject.
 */

import { termsOfLevel } from '@perennial/domain/contracts/contract/rules';
import type { AnyEnvelope, CommandBodies, ListChange } from '@perennial/domain/desk/ticket/commands/rules';
import { isOpenToRequester, sourcedFields } from '@perennial/domain/desk/ticket/context/rules';
import { lacksChangeRecord } from '@perennial/domain/desk/ticket/record/rules';
import {
  isAnswerable,
  isEnded,
  isLegal,
  listLimits,
  nextCommands,
  requestKinds,
  type SelectableType,
  workStateOf,
} from '@perennial/domain/desk/ticket/rules';
import type { ErrorCode, ErrorDetails } from '@perennial/domain/errors';
import { type Actor, isPerson, isRule } from '@perennial/domain/scope/rules';
import { type Message, msg } from '@perennial/messages/plain';
import { approvalDue, signedUnder } from './approval-due.ts';
import { clockNamed, isLive, openDuties } from './clocks.ts';
import { changed, type ListName } from './commands/lists.ts';
import { hasOthersAfter } from './last-writers.ts';
import { clocksEndedBy } from './retarget.ts';
import type { TicketState } from './state.ts';

export type Refusal = Message & { code: ErrorCode; details: ErrorDetails };

const invalid = (path: string, code: string, message: Message): Refusal => ({
  code: 'request.invalid',
  ...message,
  details: { errors: [{ path, code, ...message }] },
});

const illegal = ({ record }: TicketState, message: Message): Refusal => ({
  code: 'ticket.illegalTransition',
  ...message,
  details: { allowed: nextCommands(record) },
});

const missing = ({ record }: TicketState, what: string[], message: Message): Refusal => ({
  code: 'ticket.missing',
  ...message,
  details: { missing: what, allowed: nextCommands(record) },
});

/** The maximum number of work log entries in a ticket's state. */
const maxWorkEntries = 200;

export const attachable = ({ terms, record }: TicketState): string[] =>
  termsOfLevel(terms, record.level)
    .clocks.filter((p) => p.startsOn === 'attached')
    .map((p) => p.name);

/** Closing a ticket does not stop a regulatory clock. It must be stopped explicitly, once the report is filed. */
export const refuseForOpenDuties = (state: TicketState): Refusal | undefined => {
  const duties = openDuties(state);
  return duties.length === 0
    ? undefined
    : missing(
        state,
        duties.map((name) => `clock ${name}`),
        msg('ticket.dutiesOpen', { clock: duties }),
      );
};

const personRequired: Refusal = {
  code: 'auth.forbidden',
  ...msg('ticket.personRequired'),
  details: {},
};

const refuseOverLimit = ({ record }: TicketState, list: ListName, change: ListChange): Refusal | undefined =>
  changed(record[list], change).length > listLimits[list]
    ? invalid(
        list === 'links' ? '/ticket' : '/add',
        'tooMany',
        msg('ticket.listFull', { list, max: listLimits[list] }),
      )
    : undefined;

/** A new type must not free a ticket from an approval or a verification that it already owes. */
const validateRetype = (state: TicketState, type: SelectableType): Refusal | undefined => {
  const { record, terms } = state;
  if (type === record.type) return invalid('/type', 'unchanged', msg('ticket.typeUnchanged'));
  if (record.type === 'alert' || (record.run ?? record.fingerprint) !== undefined)
    return illegal(state, msg('ticket.retypeSystem'));
  if (approvalDue(state) && (type === 'question' || !approvalDue({ record: { ...record, type }, terms })))
    return illegal(state, msg('ticket.retypeApproval'));
  const isFault = record.level === 'P1' || record.fix !== undefined || record.workaround !== undefined;
  return type === 'question' && isFault ? illegal(state, msg('ticket.retypeFault')) : undefined;
};

/** A rule may only tag, write internal notes, and assign in a way that ends no clock. */
const validateRuleAction = (state: TicketState, { name, body }: AnyEnvelope): Refusal | undefined => {
  if (name === 'tag' || (name === 'updates' && body.visibility === 'internal')) return undefined;
  if (name !== 'assign') return { code: 'auth.forbidden', ...msg('ticket.ruleForbidden'), details: {} };
  const clock = body.group === undefined ? [] : clocksEndedBy(state, body.group);
  return clock.length === 0
    ? undefined
    : { code: 'auth.forbidden', ...msg('ticket.ruleEndsClock', { clock }), details: {} };
};

const validateLevel = ({ terms, record }: TicketState, level = record.level): Refusal | undefined =>
  level === record.level || terms.levels[level]
    ? undefined
    : invalid('/level', 'unknown', msg('ticket.noFourthLevel'));

const validateCorrection = (
  state: TicketState,
  { move, byRequester, reason: _, ...values }: CommandBodies['correct'],
): Refusal | undefined => {
  const { record } = state;
  // The fix's checks and its rollback must run where it was applied.
  if (move && ['approving', 'verifying'].includes(workStateOf(record)))
    return illegal(state, msg('ticket.moveDuringFix'));
  if (move && (move.from.site !== record.site || move.from.module !== record.module))
    return { code: 'revision.conflict', ...msg('ticket.changedMeanwhile'), details: {} };
  const open: string[] = isEnded(record.state)
    ? []
    : sourcedFields.filter((field) => isOpenToRequester(record, field));
  // The urgency is part of the answer to "Who is affected?".
  const isAnswer = Object.keys(values).every((field) =>
    open.includes(field === 'urgency' ? 'impact' : field),
  );
  return byRequester && !isAnswer
    ? { code: 'auth.forbidden', ...msg('ticket.staffCorrect'), details: {} }
    : undefined;
};

const validateNothingUnseen = (
  { lastWriters = [] }: TicketState,
  actor: Actor,
  seenSeq?: number,
): Refusal | undefined =>
  seenSeq !== undefined && hasOthersAfter(lastWriters, actor.id, seenSeq)
    ? { code: 'ticket.writtenMeanwhile', ...msg('ticket.writtenMeanwhile'), details: {} }
    : undefined;

/** Preconditions of individual commands, besides the ticket's state. */
const validateCommand = (state: TicketState, command: AnyEnvelope): Refusal | undefined => {
  const { record } = state;
  switch (command.name) {
    case 'acknowledge':
      return record.milestones.acknowledgedAt === undefined
        ? undefined
        : illegal(state, msg('ticket.acknowledged'));
    case 'triage': {
      const { class: class_, requestKind, level, levelReason } = command.body;
      if (class_ === undefined && (record.type === 'incident' || record.type === 'alert'))
        return invalid('/class', 'required', msg('ticket.classRequired', { ticketType: record.type }));
      if (record.type === 'request' && (requestKind ?? record.requestKind) === undefined)
        return invalid(
          '/requestKind',
          'required',
          msg('ticket.requestKindRequired', { category: requestKinds }),
        );
      return level !== undefined && level !== record.level && levelReason === undefined
        ? invalid(
            '/levelReason',
            'required',
            msg('ticket.levelReasonRequired', { from: record.level, to: level }),
          )
        : validateLevel(state, level);
    }
    case 'priority':
      return command.body.level === record.level
        ? invalid('/level', 'unchanged', msg('ticket.levelUnchanged', { level: record.level }))
        : validateLevel(state, command.body.level);
    case 'propose-fix': {
      if (signedUnder(state) !== undefined && !isPerson(command.actor)) return personRequired;
      const { rollback } = command.body;
      const steps = record.context.rollbackSteps;
      if (!rollback || !('step' in rollback) || steps.includes(rollback.step)) return undefined;
      const { step } = rollback;
      const message =
        steps.length > 0
          ? msg('ticket.unknownRollbackStep', { step, steps })
          : msg('ticket.noRollbackSteps', { step });
      return invalid('/rollback/step', 'unknown', message);
    }
    case 'approve':
      if (record.pendingApproval?.no !== undefined)
        return illegal(state, msg('ticket.signaturesRequired', { no: record.pendingApproval.no }));
      return command.actor.role === 'lead'
        ? undefined
        : { code: 'auth.forbidden', ...msg('ticket.leadApproves'), details: {} };
    case 'verify':
      if (record.pendingRollback) return illegal(state, msg('ticket.confirmRollback'));
      if (record.fix?.approval && !isPerson(command.actor)) return personRequired;
      if (record.fix?.approval?.mayNotExecute.includes(command.actor.id)) {
        const message = msg('ticket.verifierInvolved');
        return {
          code: 'approval.refused',
          ...message,
          details: { errors: [{ path: '', code: 'person.executor', ...message }] },
        };
      }
      return state.wanted.rollback
        ? illegal(state, msg('ticket.rollbackRunning', { step: state.wanted.rollback.step }))
        : undefined;
    case 'rollback':
      return record.pendingRollback ? undefined : illegal(state, msg('ticket.noRollbackPending'));
    case 'accept':
      return record.milestones.acceptedAt === undefined
        ? undefined
        : illegal(state, msg('ticket.alreadyAccepted'));
    case 'rate':
      return record.state === 'closed' || record.milestones.acceptedAt !== undefined
        ? undefined
        : illegal(state, msg('ticket.notAllowedNow', { command: 'rate', ticketState: record.state }));
    case 'mark-read':
      return record.unreadSince === undefined ? illegal(state, msg('ticket.noUnread')) : undefined;
    case 'close':
      return command.body.changeRecord || !lacksChangeRecord(record)
        ? refuseForOpenDuties(state)
        : missing(state, ['changeRecord'], msg('ticket.changeRecordRequired'));
    case 'alert-ended':
      return record.type === 'alert' ? undefined : illegal(state, msg('ticket.notAlert'));
    case 'attach-clock': {
      const { clock: name } = command.body;
      const known = clockNamed(state, name);
      if (known && isLive(known)) return illegal(state, msg('ticket.clockRunning', { clock: name }));
      const offered = attachable(state);
      return offered.includes(name)
        ? undefined
        : invalid(
            '/clock',
            'unknown',
            offered.length > 0
              ? msg('ticket.attachableClocks', { level: record.level, clock: offered })
              : msg('ticket.noAttachableClock', { level: record.level }),
          );
    }
    case 'stop-clock': {
      const { clock: name } = command.body;
      const running = record.clocks.filter((c) => c.goal === 'manual' && isLive(c)).map((c) => c.name);
      return running.includes(name)
        ? undefined
        : invalid(
            '/clock',
            'unknown',
            msg('ticket.clockNotStoppable', { name, clock: running.length > 0 ? running : msg('list.none') }),
          );
    }
    case 'log-work':
      if (command.body.to > command.receivedAt) return invalid('/to', 'future', msg('ticket.workInFuture'));
      return (record.work?.length ?? 0) < maxWorkEntries
        ? undefined
        : invalid('/from', 'tooMany', msg('ticket.tooMuchWork', { max: maxWorkEntries }));
    case 'retype':
      return (
        validateRetype(state, command.body.type) ??
        validateNothingUnseen(state, command.actor, command.body.seenSeq)
      );
    case 'answer':
    case 'respond':
    case 'updates': {
      if (
        command.name === 'answer' &&
        !isAnswerable({ ...record, needsApproval: approvalDue(state) || undefined })
      )
        return illegal(state, msg('ticket.notAnswerable'));
      return validateNothingUnseen(state, command.actor, command.body.seenSeq);
    }
    case 'tag':
      return refuseOverLimit(state, 'tags', command.body);
    case 'watch':
      return refuseOverLimit(state, 'watchers', command.body);
    case 'cc':
      return refuseOverLimit(state, 'cc', command.body);
    case 'link':
      return refuseOverLimit(state, 'links', { add: [command.body.ticket] });
    case 'merge': {
      const { into } = command.body;
      return record.mergedFrom?.includes(into)
        ? invalid('/into', 'merged', msg('ticket.mergeAbsorbed', { into }))
        : refuseForOpenDuties(state);
    }
    case 'set-fields':
      return (command.body.expectedSeq ?? record.seq) === record.seq
        ? undefined
        : { code: 'revision.conflict', ...msg('ticket.changedMeanwhile'), details: {} };
    case 'correct':
      return validateCorrection(state, command.body);
    case 'unlink':
    case 'major-incident':
    case 'absorb':
    case 'delivery-failed':
    case 'delivery-settled':
    case 'retarget':
    case 'assign':
    case 'start':
    case 'workaround':
    case 'messages':
    case 'record-customer-message':
    case 'hold':
    case 'resume':
    case 'reopen':
    case 'cancel':
      return undefined;
  }
};

export const refusal = (state: TicketState, command: AnyEnvelope): Refusal | undefined => {
  const { record } = state;
  if (record.milestones.archivedAt !== undefined)
    return {
      code: 'ticket.archived',
      ...msg('ticket.archived'),
      details: { allowed: [] },
    };
  // The customer may accept the solution while the engineer is still on site.
  const isLateWork =
    command.name === 'log-work' && command.body.source !== undefined && record.state === 'closed';
  const isRefiling =
    command.name === 'cancel' && command.body.refiledAs !== undefined && record.state !== 'cancelled';
  if (!isLegal(command.name, record) && !isLateWork && !isRefiling)
    return illegal(state, msg('ticket.notAllowedNow', { command: command.name, ticketState: record.state }));
  return (
    (isRule(command.actor) ? validateRuleAction(state, command) : undefined) ??
    validateCommand(state, command)
  );
};

/** A repeated command gets a response, but is not applied again. */
export const isApplied = (state: TicketState, command: AnyEnvelope): boolean =>
  state.commandIds.includes(command.id);
