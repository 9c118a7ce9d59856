/** Carries out the decision about one stored message, and records the outcome. Safe to repeat. */

import { DomainError, httpStatus } from '@perennial/domain/errors';
import { isEmergency } from '@perennial/domain/inbound/read-text';
import {
  type InboundMessage,
  type InboundOutcome,
  inboundLimits,
  type TriageReason,
} from '@perennial/domain/inbound/rules';
import { mailMessages } from '@perennial/messages/mail';
import { sha256 } from '@perennial/store/core/hash';
import type { InboundResult } from '@perennial/store/inbound/port';
import type { Delivery } from '@perennial/store/ports';
import { answer, reportFlood } from './answers.ts';
import { recordBounce } from './bounce.ts';
import { type Decision, decide } from './decide.ts';
import { type InboundDeps, senderScope, vendorScope } from './deps.ts';
import { pageEmergency } from './page.ts';
import { statusText, ticketStatuses } from './status.ts';
import { appendTo, openFrom } from './to-ticket.ts';

type Done = InboundResult & { answers?: Delivery[] };

const dayMs = 86_400_000;

const outcomes = { open: 'opened', append: 'appended', status: 'answered', converse: 'answered' } as const;

export const toTriage = (
  { receivedAt, triage }: InboundMessage,
  reason: TriageReason,
  detail?: string,
): InboundResult => ({
  outcome: 'triage',
  triage: { reason, dueAt: triage?.dueAt ?? receivedAt + inboundLimits.triageMs, ...(detail && { detail }) },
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

const carryOut = async (deps: InboundDeps, message: InboundMessage, decision: Decision): Promise<Done> => {
  const { store, now } = deps;
  const { sender } = decision;
  const customer = sender && (await store.registers.get(vendorScope(message), 'customers', sender.customer));
  const to = { sender, locale: customer?.locale ?? 'zh-CN' };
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
    case 'status': {
      const statuses = await ticketStatuses(store, senderScope(message, decision.sender), decision.no);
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

const isRefusal = (e: unknown): e is DomainError =>
  e instanceof DomainError && httpStatus[e.code] < 429 && e.code !== 'idempotency.conflict';

/** @throws if the store or Temporal is unavailable. The message then stays queued. */
export const processInbound = async (deps: InboundDeps, stored: InboundMessage): Promise<InboundMessage> => {
  const { inbound } = deps.store;
  if (stored.bounce && !stored.adoption) {
    const ticket = await recordBounce(deps, stored);
    return inbound.finish(stored, { outcome: 'bounce', ...(ticket && { ticket }) });
  }
  const { automatic, subject = '' } = stored;
  const text = stored.adoption?.text ?? stored.text;
  // A reply repeats the old subject, which may describe an outage that is long over.
  const isReply = stored.thread !== undefined || Boolean(stored.references?.length);
  const emergency = !automatic && isEmergency(isReply ? text : `${subject}\n${text}`);
  const message: InboundMessage = { ...stored, text, ...(emergency && { emergency }) };
  const decision = await decide(deps, message);
  const { answers, ...result } = await carryOut(deps, message, decision).catch((e: unknown): Done => {
    if (!isRefusal(e)) throw e;
    return toTriage(message, 'refused', e.message);
  });
  const paged = (await pageEmergency(deps.store, message, result)) && { pagedAt: deps.now() };
  return inbound.finish(
    message,
    { ...result, ...paged, ...(decision.sender && { sender: decision.sender }) },
    answers,
  );
};
