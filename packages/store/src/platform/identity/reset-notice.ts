import { mailMessages } from '@perennial/messages/mail';
import type { Collections } from '../../core/collections.ts';
import type { Session } from '../../core/transaction.ts';
import { notify } from '../notification/notify.ts';
import { queueDeliveries } from '../notification/queue.ts';
import { storedPerson } from './account-changes.ts';
import type { Login } from './port.ts';

/** Tells a member of staff that their second factor was reset. `noteAccountChange` tells a customer's people. */
export const notifyOfReset = async (
  rows: Collections,
  session: Session,
  { tenant, account, person: id, email }: Pick<Login, 'tenant' | 'account' | 'person' | 'email'>,
  at: number,
): Promise<void> => {
  const person = await storedPerson(rows, session, tenant, id);
  if (!person || person.customer !== undefined) return;
  const { name, locale } = person;
  const t = mailMessages(locale);
  const deliveries = notify({
    id: `second-factor/${tenant}/${account}/${at}`,
    tenant,
    event: 'account-change',
    about: `account-${id}`,
    now: at,
    to: [{ id, locale, contacts: { email } }],
    text: () => ({ subject: t('secondFactorReset.subject'), text: t('secondFactorReset.text', { name }) }),
  });
  await queueDeliveries(rows, session, deliveries);
};
