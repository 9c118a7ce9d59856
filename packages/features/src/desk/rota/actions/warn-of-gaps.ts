/** Mails the leads about a gap in a rota two weeks before it, and again a day before. */

import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { formatDeadline } from '@perennial/messages/format/time';
import { mailMessages } from '@perennial/messages/mail';
import { notify } from '@perennial/store/platform/notification/notify';
import { staffOrLeads } from '@perennial/store/platform/notification/recipients';
import type { Store } from '../../../store.ts';
import { schedules } from './schedule.ts';

type Deps = { store: Pick<Store, 'calendars' | 'deliveries' | 'registers'>; now: () => number };

export const warnOfRotaGaps = async ({ store, now }: Deps): Promise<void> => {
  for (const tenant of await store.calendars.tenants()) {
    const scope: Scope = { tenant, actor: systemActor, requestId: 'rota-gaps' };
    for (const { rota, gaps, people } of await schedules(store, scope, now(), now() + 14 * dayMs)) {
      // Only the next one: a person who has left causes a gap in every round.
      const [gap] = gaps;
      if (!gap) continue;
      // A gap before the rota's start has no fixed beginning.
      const key = `${gap.person === undefined ? gap.to : gap.from}.${gap.from - now() <= dayMs ? 'near' : 'far'}`;
      const deliveries = notify({
        id: `rota-gap/${tenant}/${rota.id}/${key}`,
        tenant,
        event: 'reminder',
        about: rota.id,
        now: now(),
        to: await staffOrLeads(store, scope, []),
        text: ({ locale }) => {
          const t = mailMessages(locale);
          const time = (at: number): string => formatDeadline(at, rota.timeZone, locale);
          const person = people.get(gap.person ?? '')?.name ?? '';
          return {
            subject: t('rota.gap.subject', { rota: rota.name }),
            text: t('rota.gap.text', { from: time(gap.from), to: time(gap.to), reason: gap.reason, person }),
          };
        },
      });
      await store.deliveries.queue(deliveries);
    }
  }
};
