import type { Credit, CreditCommand, CreditRefusal } from '@perennial/domain/contracts/credit/rules';
import { transition } from '@perennial/domain/contracts/credit/transition';
import { DomainError, invalidField } from '@perennial/domain/errors';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { StoreContext } from '../../core/context.ts';
import { tenantKey } from '../../core/tenant-key.ts';
import type { Session } from '../../core/transaction.ts';
import type { KnownContracts } from '../../desk/ticket/known-contracts.ts';
import { appendAudit } from '../../platform/audit/append.ts';
import { type By, creditEntry } from './audit-entry.ts';
import type { CreditRecord } from './port.ts';
import { recompute } from './recompute.ts';
import { recordOf } from './row.ts';
import type { CreditRow } from './stored.ts';

export const creditRefusal = (
  { code, allowed }: CreditRefusal,
  { state: creditState }: Credit,
  command: CreditCommand,
): DomainError => {
  if (code === 'credit.illegalTransition') {
    const message =
      allowed.length === 0
        ? msg('credit.final', { creditState })
        : msg('credit.notAllowed', { command: command.name, creditState, allowed });
    return new DomainError(code, message, {
      allowed: [...allowed],
    });
  }
  return code === 'credit.reasonMissing'
    ? invalidField('/reason', 'required', msg('reason.required'))
    : invalidField('/invoice', 'required', msg('credit.invoiceRequired'));
};

/** Keys are remembered beside the credit they changed: the command was carried out exactly when its key is there. */
const answered = (row: CreditRow, request: { key: string; bodyHash: string } | undefined): boolean => {
  const first = request && row.requests.find((r) => r.key === request.key);
  if (first && first.bodyHash !== request.bodyHash)
    throw new DomainError('idempotency.conflict', msg('request.idempotencyKeyReused'));
  return first !== undefined;
};

export const writeDecision = async (
  store: StoreContext,
  session: Session,
  { actor, requestId }: Scope,
  contractOf: KnownContracts,
  old: CreditRow,
  command: CreditCommand,
  request?: CreditRow['requests'][number],
): Promise<CreditRecord> => {
  const { rows, now } = store;
  const outcome = transition(old.credit, command, actor, now());
  if ('refused' in outcome) throw creditRefusal(outcome.refused, old.credit, command);
  const decided: CreditRow = {
    ...old,
    credit: outcome.credit,
    requests: [...old.requests, ...(request ? [request] : [])],
  };
  const written = await recompute(store, session, old, contractOf, { decided });
  const by = (who: By['actor']): By => ({
    at: new Date(now()).toISOString(),
    actor: who,
    cause: { requestId },
  });
  await appendAudit(
    rows,
    session,
    written.map(({ old: before, row }) =>
      creditEntry(before, row, by(row._id === old._id ? actorOf(actor) : actorOf(systemActor))),
    ),
  );
  return recordOf(written.find(({ row }) => row._id === old._id)?.row ?? old);
};

/**
 * Carries out a command; credits that are still proposed share anew what it leaves of the caps. The same
 * `request` again is answered with the credit as it is now. Undefined when absent or outside the scope.
 * @throws DomainError `credit.illegalTransition` with the commands it takes now, `idempotency.conflict`.
 */
export const decideCredit =
  (store: StoreContext, contractOf: KnownContracts) =>
  (
    scope: Scope,
    id: string,
    command: CreditCommand,
    request?: { key: string; bodyHash: string },
  ): Promise<CreditRecord | undefined> =>
    store.transact(async (session) => {
      const { tenant, customer } = scope;
      const old = await store.rows.credits.findOne({ _id: tenantKey(tenant, id) }, { session });
      if (!old || (customer !== undefined && old.customer !== customer)) return undefined;
      if (answered(old, request)) return recordOf(old);
      return writeDecision(store, session, scope, contractOf, old, command, request);
    });

const actorOf = ({ id, kind }: By['actor']): By['actor'] => ({ id, kind });
