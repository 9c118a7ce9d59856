/** Sends the reminders of the clauses that a contract keeps as text. */
import { contractName } from '@perennial/compose/contract-title';
import { nextReminder } from '@perennial/domain/contracts/contract/other-clause/reminder';
import type { Contract } from '@perennial/domain/contracts/contract/rules';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { addDays, dateAt, instantOn } from '@perennial/domain/time/dates';
import { sitesOf } from '@perennial/feature-kit/http/sites';
import { contractTermsMessages } from '@perennial/messages/contracts/contract-terms';
import { hashOf } from '@perennial/store/core/hash';
import { registeredName } from '@perennial/store/customers/register/name';
import { notify } from '@perennial/store/platform/notification/notify';
import { staffOrLeads } from '@perennial/store/platform/notification/recipients';
import type { ReminderDeps } from './deps.ts';

/** A reminder that fell due during an outage is still sent for this many days. */
const catchUpDays = 6;
const sendingHour = 9;

const ownersOf = async (
  { store, now }: ReminderDeps,
  scope: Scope,
  contract: Contract,
): Promise<string[]> => {
  if (contract.obligations?.owner) return [contract.obligations.owner];
  const cover = await store.contracts.siteCover(scope, contract);
  const sites = (await sitesOf(store, { ...scope, customer: contract.customer })).filter(({ id }) =>
    cover.has(id, now()),
  );
  return [...new Set(sites.flatMap(({ accountManager }) => accountManager ?? []))];
};

const remindOf = async (deps: ReminderDeps, tenant: string, id: string): Promise<void> => {
  const { store } = deps;
  const now = deps.now();
  const scope: Scope = { tenant, actor: systemActor, requestId: id };
  const contract =
    (await store.contracts.versionAt(scope, id, now)) ?? (await store.contracts.get(scope, id));
  if (!contract) return;
  const { customer, timeZone, otherClauses = [] } = contract;
  for (const { title, text, reminder } of otherClauses) {
    const date = reminder && nextReminder(reminder, addDays(dateAt(timeZone, now), -catchUpDays));
    if (!date || now < instantOn(timeZone, date, sendingHour) || (reminder.every && date > contract.to))
      continue;
    const name = await registeredName(store, scope, 'customers', customer);
    const deliveries = notify({
      id: `clause/${tenant}/${id}/${hashOf({ title })}/${date}`,
      tenant,
      customer,
      event: 'reminder',
      about: id,
      now,
      to: await staffOrLeads(store, scope, await ownersOf(deps, scope, contract), 'contract.read'),
      text: ({ locale }) => {
        const c = contractTermsMessages(locale);
        const words = { customer: name, contract: contractName(contract, locale), title, text, date };
        return { subject: c('reminder.subject', words), text: c('reminder.body', words) };
      },
    });
    await store.deliveries.queue(deliveries);
  }
};

/** One contract's failure does not block the others. */
export const remindOfClauses = async (deps: ReminderDeps): Promise<void> => {
  for (const { tenant, id } of await deps.store.contracts.withReminders())
    await remindOf(deps, tenant, id).catch((err: unknown) =>
      deps.logger.warn({ err, tenant, contract: id }, 'failed to queue the reminders of clauses; will retry'),
    );
};
