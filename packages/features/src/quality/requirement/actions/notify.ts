import { isDeepStrictEqual } from 'node:util';
import type { Scope } from '@perennial/domain/scope/rules';
import { notify, type Recipient } from '@perennial/store/platform/notification/notify';
import type { Delivery } from '@perennial/store/platform/notification/port';
import { changeRecipients, ownersOf } from '@perennial/store/platform/notification/recipients';
import type { UseCaseDeps } from '../../../deps.ts';
import { nameOf } from '../../../platform/people/actions/name-of.ts';
import { editableFields, requirementMessages } from '../messages.ts';
import type { Planned } from '../rules/plan.ts';

export const changedFields = ({ old, spec }: Planned): (typeof editableFields)[number][] =>
  editableFields.filter((field) => old && !isDeepStrictEqual(old.spec[field], spec[field]));

/** Notifies a customer's owners, or else its contacts, that the vendor has changed its own requirements. */
export const ownerNotices = async (
  { store, now }: Pick<UseCaseDeps, 'store' | 'now'>,
  scope: Scope,
  { product, reason, updated }: { product: string; reason: string; updated: Planned[] },
): Promise<Delivery[]> => {
  if (scope.customer !== undefined) return [];
  const { tenant } = scope;
  const name = await nameOf(store, scope, scope.actor.id);
  const deliveries: Delivery[] = [];
  for (const [id, items] of Map.groupBy(updated, ({ spec }) => spec.customer)) {
    const customer = id && (await store.registers.get(scope, 'customers', id));
    if (!customer) continue;
    const owners = await ownersOf(store, scope, customer.id);
    deliveries.push(
      ...notify<Recipient>({
        id: `requirement/${tenant}/${items[0]?.id}/${items[0]?.old?.rev}`,
        tenant,
        customer: customer.id,
        about: product,
        event: 'change-notice',
        now: now(),
        to: owners.length > 0 ? owners : await changeRecipients(store, scope, customer, []),
        text: ({ locale }) => {
          const t = requirementMessages(locale);
          const lines = items.map((item) =>
            t('mail.item', {
              key: item.spec.key,
              title: item.spec.title[locale === 'en' ? 'en' : 'zh'],
              fields: new Intl.ListFormat(locale).format(changedFields(item).map((field) => t(field))),
            }),
          );
          return {
            subject: t('mail.subject', { product }),
            text: [t('mail.intro', { name, reason }), '', ...lines, ''].join('\n'),
            path: `/requirements?product=${encodeURIComponent(product)}`,
          };
        },
      }),
    );
  }
  return deliveries;
};
