import { vendorOf } from '@perennial/domain/scope/rules';
import { amountText } from '@perennial/messages/money';
import { notify } from '@perennial/store/delivery/notify';
import { bookkeepers } from '@perennial/store/delivery/recipients';
import type { JobDeps } from '../../background.ts';
import { accountMessages } from '../messages.ts';
import type { Submitted } from '../queries/submitted.ts';

/** Once for each statement and kind of news. Its approval has no author who would hear of it. */
export const notifyVendor = async (
  { store, now, consoleUrl }: Pick<JobDeps, 'store' | 'now' | 'consoleUrl'>,
  { record: { tenant, customer, no }, statement }: Submitted,
  news: 'confirmed' | 'outdated',
): Promise<void> => {
  const { contract, customerName, period, closing, currency } = statement;
  const deliveries = notify({
    id: `statement/${tenant}/${no}/${news}`,
    tenant,
    customer,
    about: no,
    event: 'reminder',
    now: now(),
    to: await bookkeepers(store, vendorOf({ tenant, requestId: no })),
    text: ({ locale }) => {
      const t = accountMessages(locale);
      const text = t('mail.text', { ...period, closing: amountText(closing, currency, locale) });
      return {
        subject: t(`mail.${news}`, { no, customer: customerName }),
        text: `${text}\n${consoleUrl}/statements/${contract}?period=${period.name}`,
      };
    },
  });
  await store.deliveries.queue(deliveries);
};
