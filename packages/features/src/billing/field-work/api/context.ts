import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { invalidField } from '@perennial/domain/errors';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { formatDeadline } from '@perennial/messages/format/time';
import { msg } from '@perennial/messages/message';
import { nameOf } from '../../../platform/people/actions/name-of.ts';
import type { Store } from '../../../store.ts';
import { fieldWorkMessages } from '../messages.ts';
import type { StepContext } from '../rules/step.ts';

/** Customers may know the name of their engineer, but cannot read the register that has it. */
export const vendorScope = ({ tenant, requestId }: Scope): Scope => ({
  tenant,
  actor: systemActor,
  requestId,
});

export const requireStaff = async (store: Store, scope: Scope, person: string): Promise<void> => {
  const found = await store.registers.get(scope, 'people', person);
  if (!found || found.customer !== undefined || found.deactivatedAt !== undefined)
    throw invalidField('/engineer', 'unknown', msg('fieldWork.notStaff', { person }));
};

export const contextOf = async (
  store: Store,
  scope: Scope,
  { title, openedAt, customer, context: { siteName, timeZone } }: TicketRecord,
  engineer: string,
  now: number,
): Promise<StepContext> => {
  const [{ name: customerName = customer, locale = 'zh-CN' } = {}, actorName, engineerName] =
    await Promise.all([
      store.registers.get(vendorScope(scope), 'customers', customer),
      nameOf(store, scope, scope.actor.id),
      nameOf(store, vendorScope(scope), engineer),
    ]);
  return {
    now,
    actor: scope.actor,
    actorName,
    engineerName,
    ticket: { title, openedAt, customerName, siteName },
    t: fieldWorkMessages(locale),
    time: (at) => formatDeadline(at, timeZone, locale),
  };
};
