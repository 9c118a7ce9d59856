import { mailMessages } from '@perennial/messages/mail';
import { notify } from '@perennial/store/platform/notification/notify';
import type { AuthDeps } from './auth-routes.ts';
import { type AccountHolder, mailOf } from './passkey-owner.ts';

export const notifyOfChange = async (deps: AuthDeps, owner: AccountHolder): Promise<void> => {
  const { tenant, customer, person, account } = owner.session;
  const { email, name, locale } = await mailOf(deps, owner);
  const t = mailMessages(locale);
  const deliveries = notify({
    id: `password/${tenant}/${account}/${deps.now()}`,
    tenant,
    customer,
    event: 'passwordChanged',
    about: account,
    now: deps.now(),
    to: [{ id: person, locale, contacts: { email } }],
    text: () => ({ subject: t('passwordChanged.subject'), text: t('passwordChanged.text', { name }) }),
  });
  await deps.store.deliveries.queue(deliveries);
};
