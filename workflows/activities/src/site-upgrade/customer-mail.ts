import { customerOutcomeOf, finalLossOf, siteOutcomeText } from '@perennial/compose/site-outcome';
import { systemActor } from '@perennial/domain/scope/rules';
import type { SiteEvent, SiteUpgrade } from '@perennial/domain/upgrade/site/rules';
import { notify, type Recipient } from '@perennial/store/delivery/notify';
import { changeRecipients, ownersOf } from '@perennial/store/delivery/recipients';
import type { Delivery } from '@perennial/store/ports';
import type { SiteDeps } from './deps.ts';

const addressOf = ({ id, contacts }: Recipient): string => contacts?.email?.toLowerCase() ?? id;

/** Notifies the recipients of change notices of an outcome at their production site, and the owners of a loss. */
export const customerMail = async (
  store: SiteDeps['store'],
  record: SiteUpgrade,
  events: readonly SiteEvent[],
  now: number,
): Promise<Delivery[]> => {
  const outcomes = events.flatMap((event) => customerOutcomeOf(event, record) ?? []);
  const outcome = outcomes.includes('kept') ? 'kept' : outcomes.at(-1);
  if (!outcome) return [];
  const { tenant, upgrade, workflow, downtimeMs, seq } = record;
  const scope = { tenant, actor: systemActor, requestId: upgrade };
  const [customer, site] = await Promise.all([
    store.registers.get(scope, 'customers', record.customer),
    store.registers.get(scope, 'sites', record.site),
  ]);
  if (!customer || !site || site.staging) return [];
  const recipients = [
    ...(await changeRecipients(store, scope, customer, [site])),
    ...(finalLossOf(record) || outcome === 'kept' ? await ownersOf(store, scope, customer.id) : []),
  ];
  return notify({
    // Once for each downtime: a site can be blocked repeatedly, and ends again when a rollback is withdrawn.
    id: `${workflow.id}/${outcome}-${downtimeMs}`,
    tenant,
    customer: customer.id,
    about: upgrade,
    seq,
    event: 'change-notice',
    now,
    to: [...new Map(recipients.map((one) => [addressOf(one), one])).values()],
    text: ({ locale }) =>
      siteOutcomeText(outcome, { ...record, site: site.name }, { locale, timeZone: site.timeZone }),
  });
};
