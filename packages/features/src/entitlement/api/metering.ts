/** The contract's part in opening a migration, an upgrade or a regulation update. */
import type { Metering } from '@perennial/domain/entitlement/rules';
import { DomainError } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { isEnded, type RequestKind } from '@perennial/domain/ticket/rules';
import { msg } from '@perennial/messages/message';
import { invalid } from '@perennial/service-kit/problem';
import { EntitlementsRefused } from '@perennial/store/entitlement/refused';
import type { IntakeDeps } from '../../api-deps.ts';
import { askOverdraw } from '../actions/ask-overdraw.ts';
import { exhausted } from '../actions/exhausted.ts';

type Ordered = { ticket: string | undefined; kind: RequestKind; customers: string[] };

/** @throws DomainError `request.invalid` if `ticket` would not draw in the run's place. */
export const meteringOf = async (
  { store }: Pick<IntakeDeps, 'store'>,
  scope: Scope,
  { ticket, kind, customers }: Ordered,
): Promise<Metering> => {
  if (ticket === undefined) return { metered: true };
  const record = (await store.tickets.get(scope, ticket))?.record;
  if (
    record?.type === 'request' &&
    record.requestKind === kind &&
    !isEnded(record.state) &&
    customers.includes(record.customer)
  )
    return { metered: true, serviceRequest: { no: ticket, customer: record.customer } };
  const message = msg('entitlement.wrongRequest', { ticket, category: kind });
  throw invalid([{ path: '/ticket', code: 'unknown', ...message }]);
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
