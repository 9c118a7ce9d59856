/** The contract's part in opening a migration, an upgrade or a regulation update. */

import type { Metering } from '@perennial/domain/contracts/entitlement/rules';
import { isEnded, type RequestKind } from '@perennial/domain/desk/ticket/rules';
import { DomainError, invalidField } from '@perennial/domain/errors';
import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { EntitlementsRefused } from '@perennial/store/contracts/entitlement/refused';
import { everyItem } from '@perennial/store/every-item';
import type { IntakeDeps } from '../../../api-deps.ts';
import { askOverdraw } from '../actions/ask-overdraw.ts';
import { exhausted } from '../actions/exhausted.ts';

type Ordered = { ticket: string | undefined; kind: RequestKind; customers: string[] };

/** The customer's open service request of this kind, if no other work has taken its place. */
const openRequestOf = async (
  store: IntakeDeps['store'],
  scope: Scope,
  customer: string,
  kind: RequestKind,
): Promise<Metering['serviceRequest']> => {
  const open = (
    await everyItem((page) => store.tickets.list(vendorOf(scope), { ...page, customer, openOnly: true }))
  ).filter(({ type, requestKind, state }) => type === 'request' && requestKind === kind && !isEnded(state));
  const unserved = await store.entitlements.unserved(
    scope,
    open.map(({ no }) => no),
  );
  const [first, second] = unserved;
  if (second === undefined) return first === undefined ? undefined : { no: first, customer };
  // A customer's user is told only of the tickets that they may read.
  const named = await Promise.all(
    unserved.map(async (no) =>
      [no, (await store.tickets.get(scope, no))?.record.title].filter(Boolean).join(' '),
    ),
  );
  const message = msg('entitlement.whichRequest', { requests: named });
  throw new DomainError('request.invalid', message, {
    errors: [{ path: '/ticket', code: 'whichRequest', ...message }],
    allowed: [...unserved, 'none'],
  });
};

/** @throws DomainError `request.invalid` if `ticket` would not draw in the run's place, or several requests might. */
export const meteringOf = async (
  { store }: Pick<IntakeDeps, 'store'>,
  scope: Scope,
  { ticket, kind, customers }: Ordered,
): Promise<Metering> => {
  if (ticket === 'none') return { metered: true };
  const record = ticket === undefined ? undefined : (await store.tickets.get(scope, ticket))?.record;
  const isFitting =
    record?.type === 'request' &&
    record.requestKind === kind &&
    !isEnded(record.state) &&
    customers.includes(record.customer);
  if (ticket !== undefined && !isFitting)
    throw invalidField('/ticket', 'unknown', msg('entitlement.wrongRequest', { ticket, category: kind }));
  const requests = record ? [{ no: record.no, customer: record.customer }] : [];
  for (const customer of new Set(customers)) {
    const request = customer !== record?.customer && (await openRequestOf(store, scope, customer, kind));
    if (request) requests.push(request);
  }
  const [serviceRequest, ...otherRequests] = requests;
  return {
    metered: true,
    ...(serviceRequest && { serviceRequest }),
    ...(otherRequests.length > 0 && { otherRequests }),
  };
};

/** Turns the store's refusal into a 409 with one error per contract, and requests the approvals that the contracts call for. */
export const withinContracts = async <T>(
  deps: Pick<IntakeDeps, 'store'>,
  scope: Scope,
  at: number,
  opening: Promise<T>,
): Promise<T> => {
  try {
    return await opening;
  } catch (e) {
    if (!(e instanceof EntitlementsRefused)) throw e;
    const all: DomainError[] = [];
    for (const { contract, refusal } of e.refusals) {
      const asked =
        refusal.code === 'approval.needed'
          ? await askOverdraw(deps, scope, contract, refusal, at)
          : undefined;
      all.push(exhausted(refusal, contract.id, asked));
    }
    const missing = all.flatMap(({ details }) => details.missing ?? []);
    const code = missing.length === all.length ? 'approval.needed' : 'entitlement.exhausted';
    throw new DomainError(code, msg('list.sentences', { sentences: all.map(({ text }) => text) }), {
      errors: all.map(({ code, text }) => ({ path: '', code, ...text })),
      ...(missing.length > 0 ? { missing } : {}),
    });
  }
};
