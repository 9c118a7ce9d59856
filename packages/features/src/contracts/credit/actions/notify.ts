import { isCredited } from '@perennial/domain/contracts/quarterly-report/evidence';
import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import { dateAt } from '@perennial/domain/time/dates';
import { concessionMessages } from '@perennial/messages/contracts/concession';
import { amountText } from '@perennial/messages/format/money';
import type { CreditRecord } from '@perennial/store/contracts/credit/port';
import { notify } from '@perennial/store/platform/notification/notify';
import { bookkeepers, ownersOf } from '@perennial/store/platform/notification/recipients';
import type { UseCaseDeps } from '../../../deps.ts';

export type MailDeps = Pick<UseCaseDeps, 'store' | 'now'> & { consoleUrl: string };

/** Tells the vendor of a customer's dispute, once. */
export const notifyOfDispute = async (
  { store, now, consoleUrl }: MailDeps,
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

/** Notifies the customer's owners that a credit is on their account, once for each credit. */
export const notifyOfCredit = async (
  { store, now }: Pick<MailDeps, 'store' | 'now'>,
  scope: Scope,
  { id, customer, ticket, currency, timeZone, credit }: CreditRecord,
): Promise<void> => {
  if (!isCredited(credit) || credit.amount === 0) return;
  const isOutage = credit.evidence.some((one) => one.kind === 'breach' && one.site);
  const deliveries = notify({
    id: `credit/${scope.tenant}/${id}`,
    tenant: scope.tenant,
    customer,
    about: id,
    event: 'reminder',
    needsAnswer: false,
    now: now(),
    to: await ownersOf(store, vendorOf(scope), customer),
    text: ({ locale }) => {
      const t = concessionMessages(locale);
      const facts = {
        ticket,
        date: dateAt(timeZone, credit.dueAt),
        amount: amountText(credit.amount, currency, locale),
      };
      return {
        subject: t('credited', facts),
        text: t(isOutage ? 'creditedOutage' : 'creditedTicket', facts),
      };
    },
  });
  await store.deliveries.queue(deliveries);
};
