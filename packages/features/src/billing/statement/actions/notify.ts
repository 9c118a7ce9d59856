import { lines } from '@perennial/compose/lines';
import { vendorOf } from '@perennial/domain/scope/rules';
import { amountText } from '@perennial/messages/format/money';
import { notify } from '@perennial/store/platform/notification/notify';
import { bookkeepers } from '@perennial/store/platform/notification/recipients';
import type { JobDeps } from '../../../background.ts';
import { accountMessages } from '../messages.ts';
import type { Submitted } from '../queries/submitted.ts';

/** Once for each statement and kind of news, and for each dispute. Its approval has no author who would hear of it. */
export const notifyVendor = async (
  { store, now, consoleUrl }: Pick<JobDeps, 'store' | 'now' | 'consoleUrl'>,
  { record: { tenant, customer, no }, statement, approval, objection }: Submitted,
  news: 'confirmed' | 'outdated' | 'disputed',
): Promise<void> => {
  const { contract, customerName, period, closing, currency } = statement;
  const staff = await bookkeepers(store, vendorOf({ tenant, requestId: no }));
  const isDispute = news === 'disputed';
  // The approval notifies the leads of a dispute.
  const to = staff.filter(({ roles }) => !isDispute || !roles.includes('lead'));
  if (to.length === 0 && staff.length > 0) return;
  const deliveries = notify({
    id: `statement/${tenant}/${isDispute ? approval : no}/${news}`,
    tenant,
    customer,
    about: no,
    event: 'reminder',
    now: now(),
    to,
    text: ({ locale }) => {
      const t = accountMessages(locale);
      const text = t('mail.text', { ...period, closing: amountText(closing, currency, locale) });
      return {
        subject: t(`mail.${news}`, { no, customer: customerName }),
        text: lines(
          text,
          objection && t('objection', { reason: objection }),
          `${consoleUrl}/statements/${contract}?period=${period.name}`,
        ),
      };
    },
  });
  await store.deliveries.queue(deliveries);
};
