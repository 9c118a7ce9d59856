/** Warns of a regulation's deadline while work on it is open, and records when the work is complete. */

import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { notify } from '@perennial/store/platform/notification/notify';
import type { Delivery } from '@perennial/store/platform/notification/port';
import { accountManagers, staffOrLeads } from '@perennial/store/platform/notification/recipients';
import type { ReminderDeps } from '../../../contracts/reminder/actions/deps.ts';
import { regulationTrace } from '../queries/trace.ts';
import { warningDue } from '../rules/trace.ts';
import type { Regulation, RegulationTrace } from '../rules.ts';
import { regulationText } from './reminder-text.ts';

/** Its author, those with a document to update or read, and the account managers of sites that are behind. */
const concernedBy = async (
  { store }: ReminderDeps,
  scope: Scope,
  { author }: Regulation,
  { sites, documents, reading, affected }: RegulationTrace,
): Promise<string[]> => [
  author.id,
  ...documents.flatMap(({ owner, done }) => (done ? [] : [owner])),
  ...affected.flatMap(({ owner, state }) => (state === 'open' ? [owner] : [])),
  ...reading.flatMap(({ person, read }) => (read ? [] : [person])),
  ...(await accountManagers(
    store,
    scope,
    sites.flatMap(({ site, adopted }) => (adopted ? [] : [site])),
  )),
];

const warnings = async (
  deps: ReminderDeps,
  scope: Scope,
  { regulation, trace, days }: { regulation: Regulation; trace: RegulationTrace; days: number },
): Promise<Delivery[]> => {
  const { tenant, id: about } = regulation;
  const ids = await concernedBy(deps, scope, regulation, trace);
  return notify({
    id: `regulation/${tenant}/${about}/${days}`,
    tenant,
    event: 'reminder',
    about,
    now: deps.now(),
    to: await staffOrLeads(deps.store, scope, ids),
    text: ({ locale }) => regulationText({ regulation, trace }, locale),
  });
};

/** Withdraws a customer's own change once upgrades have replaced it at every site. */
const withdrawReplaced = async (
  { store, now }: ReminderDeps,
  scope: Scope,
  { changes }: Regulation,
  trace: RegulationTrace,
): Promise<void> => {
  for (const { customer, no } of changes) {
    const sites = trace.sites.filter((site) => site.customer === customer);
    if (sites.length === 0 || !sites.every(({ adopted, replacement }) => adopted && replacement)) continue;
    if ((await store.changes.get(scope, no))?.state !== 'open') continue;
    const numbers = sites.map(({ replacement }) => replacement).join(', ');
    const reason = `已随升级实施 / Carried out by the upgrade: ${numbers}`;
    await store.changes.step(scope, no, { name: 'withdraw' }, { id: 'replaced', at: now(), reason });
  }
};

export const followRegulation = async (deps: ReminderDeps, regulation: Regulation): Promise<boolean> => {
  const now = deps.now();
  const { store } = deps;
  const scope: Scope = { tenant: regulation.tenant, actor: systemActor, requestId: regulation.id };
  // A regulation that has changed meanwhile is checked again on the next run.
  const note = (action: string, fields: Partial<Regulation>, deliveries: Delivery[] = []) =>
    store.regulations.update(scope, regulation.id, (old) =>
      old.rev === regulation.rev ? { record: { ...old, ...fields }, action, deliveries } : undefined,
    );
  const trace = await regulationTrace(store, scope, regulation, now);
  await withdrawReplaced(deps, scope, regulation, trace);
  if (trace.open === 0) {
    await note('completed', { completedAt: now });
    return true;
  }
  const days = warningDue(regulation, now);
  if (days === undefined) return false;
  const deliveries = await warnings(deps, scope, { regulation, trace, days });
  await note('warned', { warnedDays: days }, deliveries);
  return true;
};

/** One regulation's failure does not block the others. */
export const remindOfRegulations = async (deps: ReminderDeps): Promise<void> => {
  for (const regulation of await deps.store.regulations.allOpen())
    await followRegulation(deps, regulation).catch((err: unknown) =>
      deps.logger.warn({ err, regulation: regulation.id }, 'failed to check the regulation; will retry'),
    );
};
