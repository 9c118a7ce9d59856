import { cutoverMailText, cutoverNewsOf } from '@perennial/compose/cutover-mail';
import type { MigrationEvent, MigrationRecord } from '@perennial/domain/delivery/migration/run/rules';
import { systemActor } from '@perennial/domain/scope/rules';
import type { RegisterRepository } from '@perennial/store/customers/register/repository';
import { notify } from '@perennial/store/platform/notification/notify';
import type { Delivery } from '@perennial/store/platform/notification/port';
import { siteUsers } from '@perennial/store/platform/notification/recipients';

type Deps = { registers: Pick<RegisterRepository, 'get' | 'people'>; now: () => number };

/** Tells the users of a production site when to stop work, and which system to go on in. */
export const customerMail = async (
  deps: Deps,
  record: MigrationRecord,
  events: readonly MigrationEvent[],
): Promise<Delivery[]> => {
  // Only the latest news is still true, and mails that are queued together may arrive in any order.
  const event = events.findLast(cutoverNewsOf);
  const news = event && cutoverNewsOf(event);
  if (!event || !news) return [];
  const { tenant, no, workflow } = record;
  const scope = { tenant, actor: systemActor, requestId: no };
  const [customer, site] = await Promise.all([
    deps.registers.get(scope, 'customers', record.customer),
    deps.registers.get(scope, 'sites', record.site),
  ]);
  if (!customer || !site || site.staging) return [];
  return notify({
    id: `${workflow.id}/${event.seq}/users`,
    tenant,
    customer: customer.id,
    about: no,
    seq: event.seq,
    event: 'change-notice',
    now: deps.now(),
    to: await siteUsers(deps, scope, customer, site),
    text: ({ locale }) => cutoverMailText(news, record, { locale, timeZone: site.timeZone, site: site.name }),
  });
};
