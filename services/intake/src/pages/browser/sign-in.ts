/** Signing in: password and code, or a passkey; then back to where somebody came from. */

import type { Approval } from './approval-types.ts';
import { isDemoVisitor } from './demo-help.ts';
import { el } from './dom.ts';
import { enrolTotp, offerPasskey } from './enrol.ts';
import { forgotForm } from './forgot.ts';
import { action, codeField, emailField, form, passwordField } from './form.ts';
import { ask, Problem } from './http.ts';
import { consoleLink, goTo, lang, show, t } from './page.ts';
import { portalCodeForm } from './portal-code.ts';
import { chooseSecondFactor, methods } from './sent-code.ts';
import { loadVendor, vendor } from './vendor.ts';
import { askPasskey, hasPasskeys, type RequestOptions } from './webauthn.ts';

const next = new URL(location.href).searchParams.get('next');

type Waiting = { items: readonly Pick<Approval, 'no' | 'title' | 'summary'>[] };

/** Undefined without a role: such a person sees no approvals yet. */
const waiting = (): Promise<Waiting | undefined> =>
  ask<Waiting>('GET', '/v1/approvals?waitingFor=me').catch((e: unknown) => {
    if (e instanceof Problem && e.status === 403) return undefined;
    throw e;
  });

const signOut = async (): Promise<void> => {
  // The console, which shares this origin, keeps unsent messages under this prefix.
  for (const key of Object.keys(localStorage))
    if (key.startsWith('perennial-draft/')) localStorage.removeItem(key);
  await ask('POST', '/auth/sign-out');
  signInForm();
};

const listOf = ({ items }: Waiting): HTMLElement =>
  items.length === 0
    ? el('p', {}, t('noApprovals'))
    : el(
        'ul',
        {},
        ...items.map(({ no, title, summary }) =>
          el(
            'li',
            {},
            el(
              'a',
              { href: `/auth/step-up/${encodeURIComponent(no)}` },
              summary?.[lang()].title ?? `${no} · ${title}`,
            ),
          ),
        ),
      );

/** For somebody who signed in with a sent code. */
const enrolForm = (): void =>
  show(() => ({
    title: t('enrol'),
    body: [
      form({
        fields: [passwordField()],
        button: t('next'),
        submit: ({ password = '' }) => enrolTotp(password, () => void home()),
      }),
    ],
  }));

const home = async (): Promise<void> => {
  // With a session, this also makes the browser remember its vendor.
  await loadVendor();
  if (next !== null) return goTo(next);
  const [found, { channels }] = await Promise.all([waiting(), methods()]);
  show(() => ({
    title: t('signedIn'),
    body: [
      ...(found ? [consoleLink(), el('h2', {}, t('waiting')), listOf(found)] : [el('p', {}, t('noRole'))]),
      channels.length > 0
        ? action(t('enrol'), async () => enrolForm(), 'plain')
        : action(t('passkey'), async () => offerPasskey(() => void home()), 'plain'),
      action(t('signOut'), signOut, 'plain'),
    ],
  }));
};

const codeForm = (): void =>
  show(() => ({
    title: t('secondFactor'),
    body: [
      form({
        fields: [codeField()],
        button: t('signIn'),
        submit: async ({ code }) => {
          await ask('POST', '/auth/two-factor/verify-totp', { code });
          await home();
        },
      }),
    ],
  }));

const withPasskey = async (): Promise<void> => {
  const options = await ask<RequestOptions>('POST', '/auth/sign-in/passkey/options', {});
  await ask('POST', '/auth/sign-in/passkey', { assertion: await askPasskey(options) });
  await home();
};

const providerLink = ({ name, url }: { name: string; url: string }): HTMLElement => {
  const href = next === null ? url : `${url}?${new URLSearchParams({ next })}`;
  return el('p', {}, el('a', { href, class: 'button plain' }, `${t('singleSignOn')} · ${name}`));
};

const signInForm = (): void =>
  show(() => ({
    title: t('signIn'),
    body: [
      vendor().portalCodes
        ? action(t('portalCode'), async () => portalCodeForm(next, signInForm), 'plain')
        : undefined,
      form({
        fields: [emailField(), passwordField()],
        button: t('next'),
        submit: async ({ email, password = '' }) => {
          const opened = await ask<{ token?: string }>('POST', '/auth/sign-in/email', { email, password });
          if (opened.token === undefined) return codeForm();
          await chooseSecondFactor(password, () => void home());
        },
      }),
      ...(hasPasskeys()
        ? [el('p', { class: 'or' }, t('or')), action(t('usePasskey'), withPasskey, 'plain')]
        : []),
      isDemoVisitor()
        ? el(
            'p',
            {},
            el('a', { href: `/sign-in/demo${location.search}`, class: 'button plain' }, t('demo.choose')),
          )
        : undefined,
      ...vendor().providers.map(providerLink),
      action(t('forgot'), async () => forgotForm(next, signInForm), 'link'),
    ],
  }));

await loadVendor();
// Who is signed in already need not do it again; `next` may be what sent them here, so it is not followed at once.
const isSignedIn = await ask('GET', '/auth/passkeys').then(
  () => true,
  () => false,
);
// An identity provider has taken the place of the password; only the code is left to ask for.
if (location.hash === '#second-factor' && !isSignedIn) codeForm();
else if (isSignedIn && next === null) await home();
else signInForm();
