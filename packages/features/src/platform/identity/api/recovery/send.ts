/** The email that follows "Forgot password": a link, or the hotline for an account that could not use one. */
import { recoveryMailMs, resetLinkMs } from '@perennial/domain/platform/people/sign-in';
import { vendorOf } from '@perennial/domain/scope/rules';
import { mailMessages } from '@perennial/messages/mail';
import type { LinkMail, Login } from '@perennial/store/platform/identity/port';
import { notify } from '@perennial/store/platform/notification/notify';
import { ownPage, withNext } from '../own-page.ts';
import { factorsOf, type RecoveryDeps } from './factors.ts';

const referToHotline = async (
  { store, now }: RecoveryDeps,
  { tenant, customer, person, account, email }: Login,
  { name, locale }: LinkMail,
): Promise<void> => {
  const t = mailMessages(locale);
  const { hotline } = await store.identity.vendors.contact(tenant);
  const paragraphs = [
    t('recoveryRefused.text', { name }),
    ...(hotline ? [t('account.hotline', { hotline })] : []),
  ];
  const deliveries = notify({
    id: `recovery/${tenant}/${account}/${now()}`,
    tenant,
    customer,
    event: 'recovery',
    about: account,
    now: now(),
    to: [{ id: person, locale, contacts: { email } }],
    text: () => ({ subject: t('recoveryRefused.subject'), text: paragraphs.join('\n\n') }),
  });
  await store.deliveries.queue(deliveries);
};

/** Anybody can cause this, so it leaves the password, the sessions and earlier links as they are. */
export const sendRecovery = async (
  deps: RecoveryDeps,
  given: { email: string; next?: string | undefined },
  requestId: string,
): Promise<void> => {
  const { store, identity, now } = deps;
  const login = await store.identity.logins.byEmail(given.email);
  if (!login) return;
  const { tenant, customer, person, account, email } = login;
  const scope = vendorOf({ tenant, requestId });
  const row = await store.registers.get(scope, 'people', person);
  if (!row || row.deactivatedAt !== undefined) return;
  // The replay guard makes this limit hold across processes.
  const period = Math.floor(now() / recoveryMailMs);
  if (!(await store.identity.external.claim(`recovery ${account} ${period}`, now() + recoveryMailMs))) return;

  const page = withNext(identity.linkPage, ownPage(identity, given.next));
  const mail = { name: row.name, locale: row.locale, timeZone: row.timeZone, page };
  const { totp, passkey } = await factorsOf(deps, login);
  if (!totp && !passkey) return referToHotline(deps, login, mail);
  await store.identity.links.create(
    scope,
    {
      person,
      purpose: 'recovery',
      email,
      account,
      ...(customer && { customer }),
      expiresAt: now() + resetLinkMs,
    },
    { reason: 'forgotten password', mail },
  );
};
