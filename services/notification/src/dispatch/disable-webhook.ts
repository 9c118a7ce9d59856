import { webhookDisabledText } from '@perennial/compose/webhook-disabled';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import type { Store } from '@perennial/features/store';
import {
  type AdministratorStore,
  notifyAdministrators,
} from '@perennial/store/platform/notification/notify-administrators';
import type { Delivery } from '@perennial/store/platform/notification/port';

export type DisableStore = AdministratorStore & Pick<Store, 'webhooks'>;

/** Disables the webhook that answered this delivery with 410 Gone, and notifies the administrators. */
export const disableWebhook = async (
  store: DisableStore,
  { tenant, address: id }: Delivery,
  now: number,
): Promise<void> => {
  const scope: Scope = { tenant, actor: systemActor, requestId: 'webhook-gone' };
  if (!(await store.webhooks.disable(scope, id, 'The endpoint answered 410 Gone'))) return;
  await notifyAdministrators(store, {
    id: `webhook/${tenant}/${id}/${now}`,
    tenant,
    about: id,
    now,
    text: (locale) => webhookDisabledText(id, locale),
  });
};
