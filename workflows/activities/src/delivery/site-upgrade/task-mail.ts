import { isTaskEvent, taskText } from '@perennial/compose/manual-step';
import { performerRoles, rolesFor, taskPage } from '@perennial/domain/delivery/upgrade/manual/rules';
import type { SiteEvent, SiteUpgrade } from '@perennial/domain/delivery/upgrade/site/rules';
import { eligible } from '@perennial/domain/platform/approval/signers';
import { systemActor } from '@perennial/domain/scope/rules';
import { planOfSite } from '@perennial/features/delivery/upgrade/tasks/view';
import { defaultTimeZone } from '@perennial/messages/format/zone';
import { notify } from '@perennial/store/platform/notification/notify';
import type { Delivery } from '@perennial/store/platform/notification/port';
import { findRecipients } from '@perennial/store/platform/notification/recipients';
import type { SiteDeps } from './deps.ts';

/** Notifies the people of a manual step's role. Escalations also go to the leads, the author and the author's manager. */
export const taskMail = async (
  store: SiteDeps['store'],
  record: SiteUpgrade,
  all: readonly SiteEvent[],
  now: number,
): Promise<Delivery[]> => {
  const events = all.filter(isTaskEvent);
  if (events.length === 0) return [];
  const { tenant, customer, upgrade, workflow, wave, downSince } = record;
  const scope = { tenant, actor: systemActor, requestId: upgrade };
  const [plan, run, site, holders, people] = await Promise.all([
    planOfSite(store, record),
    store.upgrades.get(scope, upgrade),
    store.registers.get(scope, 'sites', record.site),
    store.identity.grants.holders(tenant, now),
    findRecipients(store, scope, { of: [null, customer] }),
  ]);
  const { name = record.site, timeZone = defaultTimeZone } = site ?? {};
  const candidates = { holders, customer, excluded: [] };
  const author = run && (await store.registers.get(scope, 'people', run.author.id));
  const inCharge = [author?.id, author?.manager, ...eligible(['lead'], candidates)];
  return events.flatMap(({ kind, seq, data }) => {
    const requiredRoles = performerRoles.filter((role) => role === data.role).flatMap(rolesFor);
    const performers = eligible(requiredRoles, candidates);
    const isEscalation = kind.endsWith('-escalated');
    // The role's last holder may have left since the plan was validated.
    const ids = [...performers, ...(isEscalation || performers.length === 0 ? inCharge : [])];
    return notify({
      id: `${workflow.id}/${seq}`,
      tenant,
      customer,
      about: upgrade,
      seq,
      event: 'escalated',
      ...(isEscalation && wave > 0 && downSince !== undefined && { byContract: 'sms' }),
      now,
      to: people
        .filter(({ id }) => ids.includes(id))
        .map((one) => (inCharge.includes(one.id) ? one : { ...one, requiredRoles })),
      text: ({ locale }) => ({
        ...taskText(kind, { ...record, site: name }, plan, { locale, timeZone }),
        path: taskPage(record),
      }),
    });
  });
};
