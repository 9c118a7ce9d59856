/** Corrects or confirms what a ticket says about itself. */

import type { CommandBodies, Correction, Place } from '@perennial/domain/desk/ticket/commands/rules';
import { correctableFields, sourcedFields, sourceOf } from '@perennial/domain/desk/ticket/context/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { isStricter, isUnresolved } from '@perennial/domain/desk/ticket/rules';
import type { JsonValue } from '@perennial/domain/platform/audit/rules';
import { causeOf } from '../clocks.ts';
import type { Draft } from '../draft.ts';
import { retargetClocks } from '../retarget.ts';
import { assign } from './assign.ts';
import { settleGuess } from './guesses.ts';
import type { Handler } from './handler.ts';
import { inheritSla } from './inherit-sla.ts';
import { setLevel } from './relevel.ts';

type Body = CommandBodies['correct'];

const currentValue = (record: TicketRecord, field: keyof Correction): JsonValue =>
  field === 'dataScope' ? (record.context.dataScope ?? '') : record[field];

/** The clocks keep their start and their breaches, and continue with the targets of the new module. */
export const move = (draft: Draft, { terms, ...place }: Place, at: number): void => {
  const { state } = draft;
  const isRetargeted = JSON.stringify(terms.levels) !== JSON.stringify(state.terms.levels);
  Object.assign(state.record, place);
  if (!isRetargeted || !isUnresolved(state.record)) return;
  state.terms = terms;
  retargetClocks(draft, causeOf(draft, 'contract-changed', at));
};

/** Marks the given values as stated, and emits the event. Call it before the record takes them. */
export const noteCorrection = (draft: Draft, body: Body, place: Place | undefined, at: number): void => {
  const { record } = draft.state;
  const changed = correctableFields.filter(
    (field) =>
      body[field] !== undefined &&
      JSON.stringify(body[field]) !== JSON.stringify(currentValue(record, field)),
  );
  const stated = sourcedFields.filter(
    (field) => changed.includes(field) || (body[field] !== undefined && sourceOf(record, field) !== 'stated'),
  );
  if (changed.length + stated.length === 0) return;
  const hasNewModule = place !== undefined && place.module !== record.module;
  draft.emit({
    kind: 'corrected',
    at,
    data: {
      values: Object.fromEntries([...changed, ...stated].map((field) => [field, body[field] ?? ''])),
      changed,
      located:
        changed.includes('site') || (stated.includes('site') && sourceOf(record, 'site') === 'unknown'),
      siteName: (place ?? record).context.siteName,
      oldModule: hasNewModule ? record.module : undefined,
    },
    ...(body.reason && { reason: body.reason }),
  });
  // The new site does not run the old module, so it has got a default.
  const sources = { ...record.sources, ...(hasNewModule && { module: 'unknown' as const }) };
  for (const field of stated) {
    sources[field] = 'stated';
    settleGuess(draft, field, !changed.includes(field));
  }
  record.sources = sources;
  const answered = sourcedFields.filter((field) =>
    stated.includes(field) ? body.byRequester : record.answered?.includes(field),
  );
  if (answered.length > 0 || record.answered) record.answered = answered;
};

/** Lowering the level takes `priority`, with a reason. Only a requester who corrects their own answer undoes its effect. */
const followMatrix = (
  draft: Draft,
  { byRequester, reason = '' }: Body,
  before: TicketRecord,
  at: number,
): void => {
  const { record, terms } = draft.state;
  const level = terms.matrix[record.impact][record.urgency];
  if (!byRequester) {
    if (isStricter(level, record.level)) setLevel(draft, level, reason, at);
  } else if (byRequester.sla && isStricter(level, record.level)) {
    record.raisedAt = byRequester.sla.openedAt;
    inheritSla(draft, byRequester.sla, reason, causeOf(draft, 'releveled', at));
    record.beforeAnswer = before.beforeAnswer ?? { level: before.level, urgency: before.urgency };
  } else if (record.beforeAnswer) {
    const restored = isStricter(level, record.beforeAnswer.level) ? level : record.beforeAnswer.level;
    if (restored !== record.level) setLevel(draft, restored, reason, at);
  }
};

export const routedGroup = ({ context: { routing }, class: cause }: TicketRecord): string | undefined =>
  ((cause && routing[cause]) ?? routing.default)?.id;

export const correct: Handler<'correct'> = (draft, body, at) => {
  const { record } = draft.state;
  const before = { ...record };
  noteCorrection(draft, body, body.move?.place, at);
  if (body.move) move(draft, body.move.place, at);
  record.title = body.title ?? record.title;
  record.description = body.description ?? record.description;
  record.requester = body.requester ?? record.requester;
  record.channel = body.channel ?? record.channel;
  record.impact = body.impact ?? record.impact;
  const { urgency } = (body.byRequester && body.impact && record.beforeAnswer) || record;
  record.urgency = body.urgency ?? urgency;
  const dataScope = body.dataScope ?? before.context.dataScope;
  if (dataScope) record.context.dataScope = dataScope;
  else delete record.context.dataScope;
  // The chat belongs to the former requester.
  if (record.requester.email !== before.requester.email && record.requester.email) delete record.replyTo;
  if (record.impact !== before.impact && record.impact !== 'site' && record.outageAt !== undefined) {
    record.raisedAt ??= record.outageAt;
    delete record.outageAt;
  }
  // A group that somebody chose, or whose member has taken the ticket, stays.
  const isInQueue = isUnresolved(record) && !record.assignee && record.group === routedGroup(before);
  const group = routedGroup(record);
  if (isInQueue && group !== undefined && group !== record.group) assign(draft, { group }, at);
  const isReassessed = record.impact !== before.impact || record.urgency !== before.urgency;
  if (isReassessed && isUnresolved(record)) followMatrix(draft, body, before, at);
};
