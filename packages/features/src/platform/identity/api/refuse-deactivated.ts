import { refusedBy } from '@perennial/domain/errors';
import { systemActor } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { Login } from '@perennial/store/platform/identity/port';
import type { Store } from '../../../store.ts';

/** Call it after the credentials are proven, so that it tells a stranger nothing. @throws DomainError `auth.forbidden` */
export const refuseDeactivated = async (store: Store, { tenant, person }: Login): Promise<void> => {
  const row = await store.registers.get(
    { tenant, actor: systemActor, requestId: 'sign-in' },
    'people',
    person,
  );
  if (row?.deactivatedAt !== undefined)
    throw refusedBy('auth.forbidden', 'deactivated', msg('account.deactivated'));
};
