import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import { concessionMessages } from '@perennial/messages/concession';
import { amountText } from '@perennial/messages/money';
import { notify } from '@perennial/store/delivery/notify';
import { bookkeepers } from '@perennial/store/delivery/recipients';
import type { CreditRecord } from '@perennial/store/ports';
import type { UseCaseDeps } from '../../deps.ts';

/** Tells the vendor of a customer's dispute, once. */
export const notifyOfDispute = async (
  { store, now, consoleUrl }: Pick<UseCaseDeps, 'store' | 'now'> & { consoleUrl: string },
  scope: Scope,
  { id, customer, contract, ticket, currency, credit: { amount, history } }: CreditRecord,
): Promise<void> => {
  const step = history.findLastIndex(({ to }) => to === 'disputed');
  const { name = customer } = (await store.registers.get(vendorOf(scope), 'customers', customer)) ?? {};
  const deliveries = notify({
    id: `dispute/${scope.tenant}/${id}/${step}`,
    tenant: scope.tenant,
    customer,
    about: id,
    event: 'reminder',
    now: now(),
    to: await bookkeepers(store, vendorOf(scope)),
    text: ({ locale }) => ({
      subject: concessionMessages(locale)('disputed', {
        name,
        ticket,
        amount: amountText(amount, currency, locale),
      }),
      text: `${history[step]?.reason}\n${consoleUrl}/contracts/${contract}`,
    }),
  });
  await store.deliveries.queue(deliveries);
};
