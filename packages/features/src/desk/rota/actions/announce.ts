import type { ShiftChange } from '@perennial/domain/desk/rota/edit';
import type { Scope } from '@perennial/domain/scope/rules';
import { formatDeadline } from '@perennial/messages/format/time';
import { mailMessages } from '@perennial/messages/mail';
import { notify } from '@perennial/store/platform/notification/notify';
import type { UseCaseDeps } from '../../../deps.ts';

/** Notifies everybody who gains or loses duty of their own periods, except the person who made the change. */
export const announceShifts = async (
  { store, now }: Pick<UseCaseDeps, 'store' | 'now'>,
  scope: Scope,
  shifts: readonly ShiftChange[] = [],
): Promise<void> => {
  if (shifts.length === 0) return;
  const { tenant, actor } = scope;
  const rotas = await store.registers.getMany(
    scope,
    'rotas',
    shifts.map(({ rota }) => rota),
  );
  for (const rota of rotas.values()) {
    const changes = shifts.filter((one) => one.rota === rota.id);
    const ids = changes.flatMap((one) => [one.old, one.new]).filter((id) => id !== null);
    const people = await store.registers.getMany(scope, 'people', [...ids, actor.id]);
    const deliveries = notify({
      id: `rota/${tenant}/${rota.id}/${crypto.randomUUID()}`,
      tenant,
      event: 'reminder',
      needsAnswer: false,
      about: rota.id,
      now: now(),
      to: [...people.values()].filter(({ id }) => id !== actor.id),
      text: ({ id, locale }) => {
        const t = mailMessages(locale);
        const time = (at: string): string => formatDeadline(Date.parse(at), rota.timeZone, locale);
        const nameOf = (person: string | null): string =>
          people.get(person ?? '')?.name ?? person ?? t('rota.nobody');
        const lines = changes
          .filter((one) => one.old === id || one.new === id)
          .map((one) =>
            t('rota.shift', {
              from: time(one.from),
              to: time(one.to),
              person: nameOf(one.new),
              old: nameOf(one.old),
            }),
          );
        const intro = t('rota.changed.text', { actor: people.get(actor.id)?.name ?? 'API', rota: rota.name });
        return {
          subject: t('rota.changed.subject', { rota: rota.name }),
          text: [intro, ...lines].join('\n'),
        };
      },
    });
    await store.deliveries.queue(deliveries);
  }
};
