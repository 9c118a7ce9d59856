/** An on-site visit: dispatched, checked in, reported at check-out, and signed by the customer. */
import { createHash } from 'node:crypto';
import { DomainError, invalidField } from '@perennial/domain/errors';
import { canonicalize } from '@perennial/domain/platform/signature/canonicalize';
import { msg } from '@perennial/messages/message';
import type { z } from 'zod';
import type { Bodies, dispatchVisit, visitBodies } from '../model.ts';
import { arrivalClock as clock, type Visit, type VisitReport, type VisitSignature } from '../rules.ts';
import {
  endOfWork,
  type ForTicket,
  logTime,
  noteTo,
  type Outcome,
  publicUpdate,
  type StepContext,
  type Steps,
  timeBetween,
  viaOf,
} from './step.ts';

export const standardChecklist = ['backup', 'cause', 'verified', 'cleanup', 'handover'] as const;

/** SHA-256 in hex of the report as canonical JSON (RFC 8785). */
export const hashOfReport = (report: VisitReport): string =>
  createHash('sha256').update(canonicalize(report)).digest('hex');

const announce = (
  { id, engineer, purpose }: Pick<Visit, 'id' | 'engineer' | 'purpose'>,
  plannedAt: number | undefined,
  { t, time, engineerName, ticket }: StepContext,
): ForTicket[] => [
  publicUpdate(
    plannedAt === undefined
      ? t('update.dispatched', { id, engineer: engineerName })
      : t('update.dispatchedFor', { id, engineer: engineerName, at: time(plannedAt) }),
  ),
  noteTo(engineer, t('update.assigned', { id, engineer: engineerName, site: ticket.siteName, purpose })),
];

export const dispatch = (
  id: string,
  { engineer, purpose, plannedAt, ...body }: z.output<typeof dispatchVisit>,
  context: StepContext,
): Outcome<Visit> => {
  const requestedAt = timeBetween(body.requestedAt, context.ticket.openedAt, context, '/requestedAt');
  const items = body.checklist ?? standardChecklist.map((item) => context.t(`checklist.${item}`));
  return {
    set: {
      state: 'dispatched',
      engineer,
      purpose,
      requestedAt,
      checklist: items.map((text) => ({ text })),
      ...(plannedAt !== undefined && { plannedAt }),
    },
    send: [
      { name: 'attach-clock', body: { clock, since: requestedAt, reason: id } },
      ...announce({ id, engineer, purpose }, plannedAt, context),
    ],
  };
};

const toSign = (report: VisitReport, { t }: StepContext): Required<Omit<Outcome<Visit>, 'reason'>> => ({
  set: { state: 'reported', report, reportHash: hashOfReport(report) },
  send: [publicUpdate(t('update.reported', { id: report.visit, summary: report.summary }))],
});

const sign = ({ id, reportHash }: Visit, signature: VisitSignature): Outcome<Visit> => {
  if (signature.hash !== reportHash)
    throw new DomainError('revision.conflict', msg('fieldWork.reportChanged', { id }));
  return { set: { state: 'signed', signature } };
};

export const visitSteps: Steps<Visit, Bodies<typeof visitBodies>> = {
  'reassign': {
    from: ['dispatched'],
    apply: (old, { engineer, plannedAt = old.plannedAt, reason }, context) => ({
      set: { engineer, ...(plannedAt !== undefined && { plannedAt }) },
      send: announce({ ...old, engineer }, plannedAt, context),
      reason,
    }),
  },
  'check-in': {
    from: ['dispatched'],
    apply: ({ id, requestedAt }, body, context) => {
      const at = timeBetween(body.at, requestedAt, context);
      return {
        set: { state: 'on-site', checkIn: { at, enteredAt: context.now } },
        send: [{ name: 'stop-clock', body: { clock, note: id }, at }],
      };
    },
  },
  'checklist': {
    from: ['on-site'],
    apply: ({ checklist }, { item, result, note }) => {
      const known = checklist[item];
      if (!known) throw invalidField('/item', 'unknown', msg('fieldWork.noSuchItem', { item }));
      const answered = { text: known.text, result, ...(note !== undefined && { note }) };
      return { set: { checklist: checklist.with(item, answered) } };
    },
  },
  'check-out': {
    from: ['on-site'],
    apply: (old, { summary, followUp, at }, context) => {
      const { now, engineerName } = context;
      const { id, ticket, purpose, requestedAt, checklist, checkIn = { at: now, enteredAt: now } } = old;
      const open = checklist.filter(({ result }) => result === undefined).length;
      if (open > 0)
        throw new DomainError('record.illegalTransition', msg('fieldWork.checklistOpen', { open }));
      const checkOut = { at: endOfWork(at, checkIn.at, context), enteredAt: now };
      const { title, customerName, siteName } = context.ticket;
      const { set, send } = toSign(
        {
          visit: id,
          ticket,
          title,
          customerName,
          siteName,
          engineerName,
          purpose,
          requestedAt,
          checkIn,
          checkOut,
          checklist,
          summary,
          ...(followUp !== undefined && { followUp }),
        },
        context,
      );
      return { set, send: [logTime(old, checkIn.at, checkOut.at), ...send] };
    },
  },
  'revise': {
    from: ['reported', 'disputed'],
    apply: ({ id, report }, { summary, followUp, reason }, context) => {
      if (!report) throw new Error(`visit ${id} has no report`);
      const { followUp: _, ...kept } = report;
      return {
        ...toSign({ ...kept, summary, ...(followUp !== undefined && { followUp }) }, context),
        reason,
      };
    },
  },
  'sign': {
    from: ['reported', 'disputed'],
    apply: (old, { hash }, { actor, actorName, key, now }) =>
      sign(old, { name: actorName, at: now, hash, ...viaOf(key), by: actor.id }),
  },
  // After an objection, staff can take a signature only for a revised report.
  'sign-on-site': {
    from: ['reported'],
    apply: (old, { hash, name, strokes }, { actor, actorName, now, t }) => ({
      ...sign(old, { name, at: now, hash, via: 'on-site', by: actor.id, strokes }),
      send: [publicUpdate(t('update.signedOnSite', { id: old.id, name, staff: actorName }))],
    }),
  },
  'dispute': {
    from: ['reported'],
    apply: ({ id, engineer }, { reason }, { actorName: name, now, t }) => ({
      set: { state: 'disputed', dispute: { name, at: now, reason } },
      send: [noteTo(engineer, t('update.disputed', { id, name, reason }))],
      reason,
    }),
  },
  'cancel': {
    from: ['dispatched'],
    apply: ({ id, engineer }, { reason }, { now, t }) => ({
      set: { state: 'cancelled', cancelled: { at: now, reason } },
      send: [
        { name: 'stop-clock', body: { clock, note: id, cancel: true } },
        publicUpdate(t('update.visitCancelled', { id, reason })),
        noteTo(engineer, t('update.unassigned', { id })),
      ],
      reason,
    }),
  },
};
