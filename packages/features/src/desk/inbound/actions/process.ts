/** Carries out the decision about one stored message, and records the outcome. Safe to repeat. */

import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import {
  type InboundMessage,
  type InboundOutcome,
  inboundLimits,
  type TriageReason,
} from '@perennial/domain/desk/inbound/rules';
import { judgeOutage } from '@perennial/domain/desk/inbound/urgency/judge';
import { DomainError } from '@perennial/domain/errors';
import { mailMessages } from '@perennial/messages/mail';
import { type Text, toField } from '@perennial/messages/message';
import { readerLocale } from '@perennial/messages/translate';
import { sha256 } from '@perennial/store/core/hash';
import type { InboundResult } from '@perennial/store/desk/inbound/port';
import type { Delivery } from '@perennial/store/platform/notification/port';
import { withReferenceData } from '@perennial/store/platform/reference/unit';
import { recordBounce } from '../../bounce/record-bounce.ts';
import { answer, reportFlood } from './answers.ts';
import { type Decision, decide } from './decide.ts';
import { type InboundDeps, isRefusal, readerScope, vendorScope } from './deps.ts';
import { escalate } from './escalate.ts';
import { answersOtherMail, withoutForeignText } from './foreign-text.ts';
import { newContentOf } from './new-content.ts';
import type { ReplyAudience } from './staff-audience.ts';
import { addNote, noteStaffMail, postStaffReply } from './staff-message.ts';
import { followUpStaffReply } from './staff-receipt.ts';
import { statusText, ticketStatuses } from './status.ts';
import { findThread } from './thread.ts';
import { appendTo, openFrom, type Shown } from './to-ticket.ts';
import { answerTriagePage } from './triage-page-reply.ts';
import { urgencyFlags, urgencyOf } from './urgency.ts';

type Done = InboundResult & { answers?: Delivery[]; posted?: ReplyAudience };

const outcomes = {
  open: 'opened',
  append: 'appended',
  note: 'appended',
  status: 'answered',
  converse: 'answered',
} as const;

export const toTriage = (
  { receivedAt, triage }: InboundMessage,
  reason: TriageReason,
  detail?: Text,
): InboundResult => ({
  outcome: 'triage',
  triage: {
    reason,
    dueAt: triage?.dueAt ?? receivedAt + inboundLimits.triageMs,
    ...(detail && toField('detail', detail)),
  },
});

const isFlood = async (
  { store }: InboundDeps,
  message: InboundMessage,
  outcome: InboundOutcome,
): Promise<boolean> => {
  for (const limit of inboundLimits.floods)
    if (
      limit.outcome === outcome &&
      (await store.inbound.countRecent(message, outcome, limit.withinMs)) >= limit.max
    )
      return true;
  return false;
};

const fromStaff = async (
  deps: InboundDeps,
  message: InboundMessage,
  { ticket, staff }: Extract<Decision, { action: 'staff' }>,
): Promise<Done> => {
  const appended = { outcome: 'appended', ticket: ticket.no } as const;
  if (message.adoption) {
    await noteStaffMail(deps, message, ticket, staff);
    return appended;
  }
  if (await isFlood(deps, message, 'appended')) return toTriage(message, 'flood');
  const posted = await postStaffReply(deps, message, ticket, staff);
  return posted ? { ...appended, posted } : { ...toTriage(message, 'fromStaff'), ticket: ticket.no };
};

const carryOut = async (deps: InboundDeps, message: Shown, decision: Decision): Promise<Done> => {
  const { store, now } = deps;
  if (decision.action === 'staff') return fromStaff(deps, message, decision);
  const { sender } = decision;
  const customer = sender && (await store.registers.get(vendorScope(message), 'customers', sender.customer));
  const to = { sender, locale: readerLocale(customer) };
  if (decision.action === 'ignore')
    return { outcome: 'ignored', ...(decision.no && { ticket: decision.no }) };
  if (decision.action === 'triage' || !customer) {
    const { reason, no } =
      decision.action === 'triage' ? decision : { reason: 'unknownSender' as const, no: undefined };
    // Somebody in a chat waits for a sign of life, once a day. Mail to an unknown address could hit a forger's victim.
    const key = `${sha256(message.from.address)}/${Math.floor(now() / dayMs)}`;
    const text = mailMessages(to.locale)('inbound.waiting');
    const answers = message.replyTo && message.from.verified ? answer(message, to, text, now(), key) : [];
    return { ...toTriage(message, reason), ...(no && { ticket: no }), answers };
  }
  const outcome = outcomes[decision.action];
  if (!message.adoption && (await isFlood(deps, message, outcome))) {
    await reportFlood(deps, message);
    return toTriage(message, 'flood');
  }
  switch (decision.action) {
    case 'open':
      return { outcome, ticket: await openFrom(deps, message, decision, customer) };
    case 'append':
      return { outcome, ticket: await appendTo(deps, message, decision, to.locale) };
    case 'note': {
      const { ticket, press } = decision;
      const text = mailMessages(to.locale)(`inbound.pressed.${press.kind}`, {
        name: decision.sender.name,
        sign: '',
        subject: message.subject ?? '',
        ...press,
      });
      await addNote(deps, message, ticket, { text, attachments: [] }, to.locale);
      return { outcome, ticket: ticket.no };
    }
    case 'status': {
      const statuses = await ticketStatuses(store, readerScope(message, decision.sender), decision.no);
      const no = decision.no && statuses[0]?.no;
      const answers = answer(message, { ...to, no }, statusText(statuses, to.locale, decision.no), now());
      return { outcome, ...(no && { ticket: no }), answers };
    }
    case 'converse': {
      const texts = (await deps.converse?.(message, decision.sender)) ?? [];
      return { outcome, answers: texts.length > 0 ? answer(message, to, texts.join('\n\n'), now()) : [] };
    }
  }
};

const handle = async (deps: InboundDeps, stored: InboundMessage): Promise<InboundMessage> => {
  const found = await findThread(deps, stored);
  const thread = { ...found, isOtherMail: await answersOtherMail(deps.store, stored, found) };
  const pageReceipts = thread.staff && !stored.thread && (await answerTriagePage(deps, stored, thread.staff));
  // Its subject repeats the reported outage, which must not page again.
  if (pageReceipts) return deps.store.inbound.finish(stored, toTriage(stored, 'fromStaff'), pageReceipts);
  const own = await withoutForeignText(deps.store, stored, thread);
  const content = await newContentOf(deps.store, own, thread.tickets);
  const whole = { ...stored, ...urgencyOf(stored, content, thread) };
  const folded = { ...whole, text: content.text, quoted: content.quoted };
  const shown = { ...folded, subject: own.subject, cc: own.cc, withheld: own.withheld };
  const decision = decide(shown, thread, content, deps.converse !== undefined);
  const {
    answers = [],
    posted,
    ...result
  } = await carryOut(deps, shown, decision).catch((e: unknown): Done => {
    if (!isRefusal(e)) throw e;
    return toTriage(folded, 'refused', e.text);
  });
  // A message that may still be adopted into another ticket keeps its text and quote. A call has only the agent's text.
  const isOnTicket = result.outcome === 'opened' || result.outcome === 'appended';
  const message = isOnTicket || (stored.channel === 'phone' && stored.adoption?.text) ? folded : whole;
  const { notices = [], ...escalation } = await escalate(deps, { ...message, ...result });
  const receipts = await followUpStaffReply(deps, { ...folded, ...result }, thread, posted);
  return deps.store.inbound.finish(
    message,
    { ...result, ...escalation, ...(decision.sender && { sender: decision.sender }) },
    [...answers, ...notices, ...receipts],
  );
};

const review = async (deps: InboundDeps, stored: InboundMessage, ticket: string): Promise<InboundMessage> => {
  const message = { ...stored, ...urgencyFlags[judgeOutage(stored.text)] };
  const result = { outcome: 'appended', ticket } as const;
  const { notices, ...escalation } = await escalate(deps, { ...message, ...result });
  return deps.store.inbound.finish(message, { ...result, ...escalation }, notices);
};

const processMessage = async (deps: InboundDeps, stored: InboundMessage): Promise<InboundMessage> => {
  if (stored.bounce && !stored.adoption) {
    const ticket = await recordBounce(deps, stored);
    return deps.store.inbound.finish(stored, {
      outcome: stored.bounce.isOver ? 'ignored' : 'bounce',
      ...(ticket && { ticket }),
    });
  }
  if (stored.intent?.kind === 'review') return review(deps, stored, stored.intent.ticket);
  return handle(deps, stored).catch((e: unknown) => {
    // Another reply has just opened the follow-up, which this one now joins.
    if (e instanceof DomainError && e.code === 'idempotency.conflict') return handle(deps, stored);
    throw e;
  });
};

/** @throws if the store or Temporal is unavailable. The message then stays queued. */
export const processInbound = (deps: InboundDeps, stored: InboundMessage): Promise<InboundMessage> =>
  withReferenceData(() => processMessage(deps, stored));
