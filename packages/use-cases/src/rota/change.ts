import { DomainError, invalidField, notFound } from '@perennial/domain/errors';
import type { Rota } from '@perennial/domain/register/schema';
import { holdersOf, type Period } from '@perennial/domain/rota/overrides';
import { shiftsOf } from '@perennial/domain/rota/shifts';
import type { Scope } from '@perennial/domain/scope/rules';
import { formatDeadline } from '@perennial/i18n/format';
import { mailMessages } from '@perennial/messages/mail';
import { msg } from '@perennial/messages/message';
import { notify } from '@perennial/store/delivery/notify';
import type { UseCaseDeps } from '../deps.ts';

type Deps = Pick<UseCaseDeps, 'store' | 'now'>;

export type RotaChange = {
  id: string;
  /** The periods whose duty changes. */
  periods: readonly Period[];
  reason: string;
  apply: (rota: Rota, now: number) => Rota;
};

/** Tells everybody who gains or loses duty, except the one who made the change. */
const announce = async (
  { store }: Deps,
  scope: Scope,
  rota: Rota,
  before: Rota,
  periods: Period[],
  now: number,
): Promise<void> => {
  const { tenant, actor } = scope;
  const ids = periods
    .flatMap((one) => [...holdersOf(before, one), ...holdersOf(rota, one)])
    .flatMap((id) => id ?? []);
  const people = await store.registers.getMany(scope, 'people', [...ids, actor.id]);
  const shifts = periods.flatMap(({ from, to }) => shiftsOf(rota, Date.parse(from), Date.parse(to)));
  const deliveries = notify({
    ...{
      id: `rota/${tenant}/${rota.id}/${now}.${rota.swaps.length}`,
      tenant,
      event: 'reminder',
      about: rota.id,
      now,
    },
    to: [...people.values()].filter(({ id }) => id !== actor.id),
    text: ({ locale }) => {
      const t = mailMessages(locale);
      const time = (at: number): string => formatDeadline(at, rota.timeZone, locale);
      const lines = shifts.map(({ from, to, person = '' }) =>
        t('rota.shift', {
          from: time(from),
          to: time(to),
          person: people.get(person)?.name ?? t('rota.nobody'),
        }),
      );
      const intro = t('rota.changed.text', { actor: people.get(actor.id)?.name ?? 'API', rota: rota.name });
      return { subject: t('rota.changed.subject', { rota: rota.name }), text: [intro, ...lines].join('\n') };
    },
  });
  await store.deliveries.queue(deliveries);
};

/** @throws DomainError `register.conflict` if somebody else changed the rota meanwhile. */
export const changeRota = async (
  deps: Deps,
  scope: Scope,
  { id, periods, reason, apply }: RotaChange,
): Promise<void> => {
  const { registers } = deps.store;
  const now = deps.now();
  const before = await registers.get(scope, 'rotas', id);
  if (!before) throw notFound(msg('rota.notFound', { id }));
  const rota = apply(before, now);
  for (const { person, to } of rota.swaps.filter((one) => !before.swaps.includes(one))) {
    const row = await registers.get(scope, 'people', person);
    if (Date.parse(to) > now && (!row || row.customer !== undefined || row.deactivatedAt !== undefined))
      throw invalidField('/person', 'unknown', msg('rota.notStaff', { person }));
  }
  await registers
    .import(scope, 'rotas', [rota], { reason, basedOn: new Map([[id, before]]) })
    .catch((error: unknown) => {
      throw error instanceof DomainError && error.code === 'register.conflict'
        ? new DomainError(error.code, msg('rota.busy'))
        : error;
    });
  const ahead = periods.map((one) => ({
    ...one,
    from: new Date(Math.max(now, Date.parse(one.from))).toISOString(),
  }));
  await announce(deps, scope, rota, before, ahead, now);
};
