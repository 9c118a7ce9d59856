/** Opens one ticket: context, level, first clocks, and everything stored in one transaction. */

import type { TicketInput } from '@perennial/definitions/desk/ticket/contract';
import {
  type ContractTerms,
  type LevelTerms,
  mapLevels,
  offeredLevel,
} from '@perennial/domain/contracts/contract/rules';
import type { Contract } from '@perennial/domain/contracts/contract/schema';
import { counterpartOf, termsFor } from '@perennial/domain/contracts/contract/terms';
import { firstClocks } from '@perennial/domain/contracts/sla/first-clocks';
import { openRecord } from '@perennial/domain/desk/ticket/open';
import type { TicketOrigin, TicketRecord, TicketSnapshot } from '@perennial/domain/desk/ticket/record/rules';
import type { FaultClass } from '@perennial/domain/desk/ticket/rules';
import type { OpenTicket } from '@perennial/domain/desk/ticket/schema';
import { DomainError, invalidField } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { bodyHash } from '@perennial/service-kit/idempotency';
import type { TicketEntitlement } from '@perennial/store/contracts/entitlement/port';
import { ticketNo } from '@perennial/store/desk/ticket/number';
import { ticketWorkflowId } from '@perennial/temporal/ids';
import { askOverdraw } from '../../../contracts/entitlement/actions/ask-overdraw.ts';
import { exhausted } from '../../../contracts/entitlement/actions/exhausted.ts';
import type { UseCaseDeps } from '../../../deps.ts';
import { withFixPolicy } from '../../../platform/approval/actions/fix-terms.ts';
import { withRequestType } from './custom-fields.ts';
import { gatherContext, placeOf } from './gather-context.ts';
import { withNamedPlace } from './named-place.ts';
import { provenanceOf } from './provenance.ts';
import { clockStart } from './reported-at.ts';
import { withReportedOutage } from './reported-outage.ts';
import { nearestContract, uncoveredNotices } from './uncovered.ts';

/** The contract's terms for this module and the customer's tier at this time. */
export const termsAt = async (
  { store }: Pick<UseCaseDeps, 'store'>,
  scope: Scope,
  contract: Contract,
  module: string,
  at: number,
): Promise<ContractTerms> => {
  const customer = await store.registers.get(scope, 'customers', contract.customer);
  const terms = termsFor(contract, { module, tier: customer?.tier ?? 'standard', at });
  return withFixPolicy(store, scope.tenant, terms);
};

/** The business calendars that the clocks of any level count by. */
export const hoursIn = ({ levels }: ContractTerms) =>
  Object.values(levels).flatMap(({ clocks }) => clocks.map((clock) => clock.hours));

/** Removes the SLA clocks, for uncovered tickets and those that a migration opens. */
export const withoutSlaClocks = (terms: ContractTerms): ContractTerms => {
  const own = ({ clocks }: LevelTerms) => ({
    clocks: clocks.filter(({ kind }) => kind !== 'sla'),
  });
  return { ...terms, levels: mapLevels(terms.levels, own) };
};

/** @throws DomainError `request.invalid` for a file that the caller has not uploaded or may not use. */
export const checkAttachments = async (
  { store }: Pick<UseCaseDeps, 'store'>,
  scope: Scope,
  given: string[],
): Promise<void> => {
  const known = new Set(given.length === 0 ? [] : await store.attachments.exists(scope, given));
  const errors = given.flatMap((hash, i) =>
    known.has(hash) ? [] : [{ path: `/attachments/${i}`, code: 'unknown', ...msg('attachment.notUploaded') }],
  );
  if (errors.length > 0) throw new DomainError('request.invalid', msg('attachment.someMissing'), { errors });
};

/** Only the product itself may set the fields beyond `OpenTicket`. */
export type OpenRequest = OpenTicket &
  TicketOrigin & {
    fingerprint?: string;
    run?: string;
    cc?: string[];
    class?: FaultClass;
    /** An agent chose the impact and urgency of an unverified message. */
    confirmed?: true;
  };

export const openTicket = async (
  deps: UseCaseDeps,
  scope: Scope,
  given: OpenRequest,
  receivedAt: number,
  key?: string,
): Promise<{ record: TicketRecord; repeated: boolean; entitlement?: TicketEntitlement }> => {
  const { store } = deps;
  // Without the sources, so that a request that an earlier release began has the same hash.
  const { sources: _sources, ...asked } = given;
  const hash = bodyHash(asked);
  const first = key === undefined ? undefined : await store.tickets.findRequest(scope, key);
  const conflict = () => new DomainError('idempotency.conflict', msg('request.idempotencyKeyReused'));
  if (first && first.bodyHash !== hash) throw conflict();
  const known = first && (await store.tickets.get(scope, first.no));
  if (known) {
    const entitlement = await store.entitlements.ofTicket(scope, known.record.no);
    return { record: known.record, repeated: true, ...(entitlement ? { entitlement } : {}) };
  }

  const request = withReportedOutage(await withNamedPlace(store, scope, given), receivedAt);
  const { reportedAt, unknown: _unknown, ...content } = request;
  const openedAt = request.refiledFrom && reportedAt ? reportedAt : clockStart(scope, reportedAt, receivedAt);
  const place = await placeOf(store, scope, request);
  const { customer } = place.site;
  const inForce = await store.contracts.inForce(scope, customer, openedAt, place.site.id);
  // Perennial opens no tickets of its own for a former customer.
  const isRequest = request.run === undefined && request.fingerprint === undefined;
  const contract =
    inForce ?? (isRequest ? await nearestContract(store, scope, place.site, openedAt) : undefined);
  if (!contract) {
    const message = msg('contract.noneInForce', { customer });
    throw invalidField('/site', 'noContract', message);
  }
  // The files of an inbound message were stored for the vendor, before its customer was known.
  if (request.inbound === undefined) await checkAttachments(deps, scope, request.attachments);
  const promised = await termsAt(deps, scope, contract, place.module.id, openedAt);
  const terms = inForce && request.run === undefined ? promised : withoutSlaClocks(promised);
  const byMatrix = terms.matrix[request.impact][request.urgency];
  // A monitor or an alert rule serves many contracts, so its P4 becomes P3 where there is none.
  const chosen = request.level && offeredLevel(terms, request.level);
  if (isRequest && chosen !== request.level)
    throw invalidField('/level', 'unknown', msg('ticket.noFourthLevel'));
  // Anybody can forge a sender's address, so an unverified message never makes a P1.
  const level = chosen ?? (request.unverified && !request.confirmed && byMatrix === 'P1' ? 'P2' : byMatrix);
  const typed = await withRequestType(store, scope, { ...content, ...provenanceOf(request, place.module) });
  const { dataScope, level: _, confirmed: __, levelReason, requestKind, estimate, ...facts } = typed;
  const [number, context, calendars] = await Promise.all([
    store.tickets.nextNumber(scope.tenant),
    gatherContext(store, scope, place, { dataScope, openedAt, sources: facts.sources }),
    store.calendars.lookup(scope.tenant, hoursIn(terms)),
  ]);
  const no = ticketNo(number);
  const counterpart = counterpartOf(contract, place.module.id);
  const ticket: TicketSnapshot = {
    ...facts,
    ...(inForce ? {} : { uncovered: true }),
    ...(openedAt < receivedAt && { enteredAt: receivedAt }),
    tenant: scope.tenant,
    no,
    number,
    customer,
    context: { ...context, ...(counterpart ? { counterpart } : {}) },
    terms,
    openedAt,
  };
  const { record, event } = openRecord({
    ticket,
    level,
    levelReason,
    requestKind,
    estimate,
    clocks: firstClocks(terms, { level, openedAt, group: context.routing.default?.id }, calendars),
    actor: scope.actor,
    requestId: scope.requestId,
  });
  const input: TicketInput = { record, terms };
  const outcome = await store.tickets.open(scope, {
    record,
    event,
    ...(key === undefined ? {} : { request: { key, bodyHash: hash } }),
    ...(inForce ? {} : { deliveries: await uncoveredNotices(store, record, contract) }),
    start: { workflowId: ticketWorkflowId(scope.tenant, no), input },
  });
  if (outcome.kind === 'conflict') throw conflict();
  if (outcome.kind === 'refused') {
    const asked =
      outcome.code === 'approval.needed'
        ? await askOverdraw(deps, scope, contract, outcome, receivedAt)
        : undefined;
    throw exhausted(outcome, contract.id, asked);
  }
  const entitlement =
    outcome.kind === 'created'
      ? outcome.entitlement
      : await store.entitlements.ofTicket(scope, outcome.record.no);
  return {
    record: outcome.record,
    repeated: outcome.kind === 'repeated',
    ...(entitlement ? { entitlement } : {}),
  };
};
