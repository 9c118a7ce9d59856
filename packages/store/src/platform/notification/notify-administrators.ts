import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import type { PlatformStore } from '../../open.ts';
import { notify } from './notify.ts';
import type { Delivery } from './port.ts';
import { administrators } from './recipients.ts';

export type AdministratorStore = Pick<PlatformStore, 'deliveries' | 'identity' | 'registers'>;

type Notification = {
  /** A notification with the same id is queued only once for each recipient. */
  id: string;
  tenant: string;
  /** The id of the object that it is about. */
  about: string;
  now: number;
  /** Tried before each administrator's usual channels. */
  firstChannel?: Delivery['channel'];
  text: (locale: Delivery['locale']) => Delivery['payload'];
};

export const notifyAdministrators = async (
  store: AdministratorStore,
  { id, tenant, about, now, firstChannel = 'email', text }: Notification,
): Promise<void> => {
  const scope: Scope = { tenant, actor: systemActor, requestId: id };
  const to = await administrators(store, scope);
  await store.deliveries.queue(
    notify({
      id,
      tenant,
      event: 'reminder',
      about,
      now,
      to,
      byContract: firstChannel,
      text: ({ locale }) => text(locale),
    }),
  );
};
