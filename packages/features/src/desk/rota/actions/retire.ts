import type { Rota } from '@perennial/domain/customers/register/schema';
import { DomainError } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { dateAt } from '@perennial/domain/time/dates';
import { mailMessages } from '@perennial/messages/mail';
import { msg } from '@perennial/messages/message';
import { notify } from '@perennial/store/platform/notification/notify';
import type { UseCaseDeps } from '../../../deps.ts';

/** Escalation steps are in levels, phases and counterparts. */
const namesRota = (value: unknown, id: string): boolean =>
  typeof value === 'object' &&
  value !== null &&
  Object.entries(value).some(([key, inner]) => (key === 'rota' ? inner === id : namesRota(inner, id)));

/**
 * Removes a rota and notifies its people. Returns undefined if it does not exist.
 * @throws DomainError `register.conflict` while a contract that has not ended escalates to it.
 */
export const retireRota = async (
  { store, now }: Pick<UseCaseDeps, 'store' | 'now'>,
  scope: Scope,
  id: string,
  reason: string,
): Promise<Rota | undefined> => {
  const { tenant, actor } = scope;
  const contracts = (await store.contracts.list(scope))
    .filter((contract) => contract.to >= dateAt(contract.timeZone, now()) && namesRota(contract, id))
    .map((contract) => contract.id);
  if (contracts.length > 0)
    throw new DomainError('register.conflict', msg('rota.inContract', { id, contracts }));
  const rota = await store.registers.remove(scope, 'rotas', id, reason);
  if (!rota) return undefined;
  const covering = [...rota.swaps, ...(rota.keptShifts ?? [])].filter(({ to }) => Date.parse(to) > now());
  const people = await store.registers.getMany(scope, 'people', [
    ...rota.people,
    ...covering.map(({ person }) => person),
  ]);
  const deliveries = notify({
    id: `rota-retired/${tenant}/${id}/${now()}`,
    tenant,
    event: 'reminder',
    needsAnswer: false,
    about: id,
    now: now(),
    to: [...people.values()].filter((person) => person.id !== actor.id),
    text: ({ locale }) => {
      const t = mailMessages(locale);
      return {
        subject: t('rota.retired.subject', { rota: rota.name }),
        text: t('rota.retired.text', { rota: rota.name, reason }),
      };
    },
  });
  await store.deliveries.queue(deliveries);
  return rota;
};
