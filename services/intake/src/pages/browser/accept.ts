/** Behind a mailed link: the password, and for a new account its second factor. */

import { el } from './dom.ts';
import { action, codeField, form } from './form.ts';
import { ask, Problem } from './http.ts';
import { consoleLink, goTo, lang, show, t } from './page.ts';
import { chooseSecondFactor } from './sent-code.ts';
import { startWith } from './start.ts';
import { loadVendor } from './vendor.ts';
import { askPasskey, hasPasskeys, type RequestOptions } from './webauthn.ts';

/** The secret is taken out of the address, so that neither history nor a screenshot keeps it. */
const secret = location.hash.slice(1);
history.replaceState(null, '', location.pathname + location.search);

type Factors = { totp: boolean; passkey: boolean };

/** Set for a forgotten password, which needs one of them. */
let factors: Factors | undefined;

type Notice = Record<ReturnType<typeof lang>, string[]>;
/** Set for an owner who signs for the first time. */
let notice: Notice | undefined;

/** The query names the page to open after signing in. */
const offerSignIn = (text: 'passwordSet' | 'noLink' | 'linkUsed'): void =>
  show(() => ({
    title: t(text === 'passwordSet' ? 'done' : 'accept'),
    body: [
      el('p', { role: text === 'passwordSet' ? 'status' : 'alert' }, t(text)),
      el('p', {}, el('a', { href: `/sign-in${location.search}`, class: 'button' }, t('signIn'))),
    ],
  }));

const finished = (text: 'doneText' | 'passkeyAdded'): void =>
  show(() => ({
    title: t('done'),
    body: [el('p', {}, t(text)), consoleLink(), el('p', {}, el('a', { href: '/sign-in' }, t('toSignIn')))],
  }));

const choose = async (password: string): Promise<void> => {
  const { email } = await ask<{ email: string }>('POST', '/auth/links/accept', {
    token: secret,
    password,
    ...(notice && { acknowledged: true }),
  });
  const opened = await ask<{ token?: string }>('POST', '/auth/sign-in/email', { email, password });
  // A second factor stands already: what is left is to sign in.
  if (opened.token === undefined) return offerSignIn('passwordSet');
  const next = new URLSearchParams(location.search).get('next');
  await chooseSecondFactor(password, (added) =>
    notice && next ? goTo(next) : finished(added ? 'passkeyAdded' : 'doneText'),
  );
};

const factorForm = (password: string, { totp, passkey }: Factors): void => {
  const recover = async (proof: object): Promise<void> => {
    try {
      await ask('POST', '/auth/links/accept', { token: secret, password, ...proof });
      offerSignIn('passwordSet');
    } catch (e) {
      if (!(e instanceof Problem && e.faults[0]?.code === 'common')) throw e;
      passwordForm('error.common');
    }
  };
  const withPasskey = async (): Promise<void> => {
    const options = await ask<RequestOptions>('POST', '/auth/sign-in/passkey/options', {});
    await recover({ assertion: await askPasskey(options) });
  };
  show(() => ({
    title: t('secondFactor'),
    body: [
      totp ? form({ fields: [codeField()], button: t('confirm'), submit: recover }) : undefined,
      passkey && hasPasskeys() ? action(t('confirmWithPasskey'), withPasskey, 'plain') : undefined,
      el('p', { class: 'note' }, t('forgotNoFactor')),
    ],
  }));
};

type Refusal = 'tooShort' | 'passwordsDiffer' | 'error.common';

const refused = (word: Refusal): HTMLElement => el('p', { role: 'alert', class: 'fault' }, t(word));

const passwordForm = (fault?: Refusal): void =>
  show(() => ({
    title: t('accept'),
    body: [
      el('p', {}, t('acceptIntro')),
      fault && refused(fault),
      form({
        fields: [
          { name: 'password', label: t('newPassword'), type: 'password', autocomplete: 'new-password' },
          { name: 'again', label: t('repeatPassword'), type: 'password', autocomplete: 'new-password' },
        ],
        button: t('next'),
        submit: async ({ password = '', again }) => {
          if (password.length < 12) return passwordForm('tooShort');
          if (password !== again) return passwordForm('passwordsDiffer');
          if (factors) return factorForm(password, factors);
          await choose(password);
        },
      }),
    ],
  }));

const noticeScreen = (lines: Notice): void =>
  show(() => ({
    title: t('signingNotice'),
    body: [
      ...lines[lang()].map((line) => el('p', {}, line)),
      action(t('acknowledge'), async () => passwordForm()),
    ],
  }));

void startWith(async () => {
  if (secret === '') return offerSignIn('noLink');
  try {
    ({ factors, notice } = await ask<{ factors?: Factors; notice?: Notice }>('POST', '/auth/links/inspect', {
      token: secret,
    }));
  } catch (e) {
    if (e instanceof Problem && e.status === 401) return offerSignIn('linkUsed');
    if (e instanceof Problem && e.status === 422) return offerSignIn('noLink');
    throw e;
  }
  // The link has named its vendor.
  await loadVendor();
  if (notice) noticeScreen(notice);
  else passwordForm();
}, goTo);

// A link that is opened in this tab differs only in its fragment, which loads nothing.
addEventListener('hashchange', () => location.reload());
