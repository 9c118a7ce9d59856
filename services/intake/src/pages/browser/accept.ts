/** Behind a mailed link: the password, and for a new account its second factor. */
import { el } from './dom.ts';
import { form } from './form.ts';
import { ask } from './http.ts';
import { consoleLink, goTo, show, t } from './page.ts';
import { chooseSecondFactor } from './sent-code.ts';
import { startWith } from './start.ts';

/** The secret is taken out of the address, so that neither history nor a screenshot keeps it. */
const secret = location.hash.slice(1);
history.replaceState(null, '', location.pathname);

const finished = (text: 'doneText' | 'passkeyAdded' | 'passwordSet'): void =>
  show(() => ({
    title: t('done'),
    body: [el('p', {}, t(text)), consoleLink(), el('p', {}, el('a', { href: '/sign-in' }, t('toSignIn')))],
  }));

const choose = async (password: string): Promise<void> => {
  const { email } = await ask<{ email: string }>('POST', '/auth/links/accept', { token: secret, password });
  const opened = await ask<{ token?: string }>('POST', '/auth/sign-in/email', { email, password });
  // A second factor stands already: what is left is to sign in.
  if (opened.token === undefined) return finished('passwordSet');
  await chooseSecondFactor(password, (added) => finished(added ? 'passkeyAdded' : 'doneText'));
};

const refused = (word: 'tooShort' | 'passwordsDiffer'): HTMLElement =>
  el('p', { role: 'alert', class: 'fault' }, t(word));

const passwordForm = (fault?: 'tooShort' | 'passwordsDiffer'): void =>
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
          await choose(password);
        },
      }),
    ],
  }));

void startWith(() => {
  if (secret !== '') return passwordForm();
  show(() => ({ title: t('accept'), body: [el('p', { role: 'alert', class: 'fault' }, t('noLink'))] }));
}, goTo);
