/** Setting up the second factor after the password: the authenticator app, then a passkey. */
import { el, facts, qrImage } from './dom.ts';
import { action, codeField, form, passwordField } from './form.ts';
import { ask } from './http.ts';
import { show, t } from './page.ts';
import { type CreationOptions, createPasskey, hasPasskeys } from './webauthn.ts';

type Offered = { totpURI: string; qr: { size: number; path: string } };

const copyableKey = (secret: string): HTMLElement[] => {
  const key = facts([[t('secret'), secret.replaceAll(/(.{4})(?=.)/g, '$1 ')]]);
  const status = el('small', { role: 'status' });
  const copy = async (): Promise<void> => {
    try {
      await navigator.clipboard.writeText(secret);
      status.textContent = t('keyCopied');
    } catch {
      // Plain HTTP and some in-app browsers have no clipboard access.
      getSelection()?.selectAllChildren(key.lastChild ?? key);
      status.textContent = t('keySelected');
    }
  };
  return [key, action(t('copyKey'), copy, 'plain'), status];
};

/** Needs a session that has no second factor yet. */
export const enrolTotp = async (password: string, then: () => void): Promise<void> => {
  const { totpURI, qr } = await ask<Offered>('POST', '/auth/two-factor/enable', { password });
  const secret = new URL(totpURI).searchParams.get('secret') ?? '';
  // A phone cannot scan its own screen.
  const isPhone = matchMedia('(pointer: coarse), (max-width: 30rem)').matches;
  show(() => ({
    title: t('enrol'),
    toRead: isPhone,
    body: [
      el('p', {}, t('enrolApps')),
      isPhone ? el('p', {}, el('a', { href: totpURI, class: 'button' }, t('openApp'))) : undefined,
      el('details', { open: !isPhone }, el('summary', {}, t('scanQr')), qrImage(qr, t('qr'))),
      el('p', {}, t('enrolIntro')),
      ...copyableKey(secret),
      form({
        fields: [codeField()],
        button: t('confirm'),
        submit: async ({ code }) => {
          await ask('POST', '/auth/two-factor/verify-totp', { code });
          then();
        },
      }),
    ],
  }));
};

/** Needs a session with its second factor; password and code are asked for anew. */
export const offerPasskey = (then: (added: boolean) => void): void => {
  if (!hasPasskeys()) {
    then(false);
    return;
  }
  show(() => ({
    title: t('passkey'),
    body: [
      el('p', {}, t('passkeyIntro')),
      form({
        fields: [
          passwordField(),
          codeField(),
          { name: 'name', label: t('passkeyName'), value: t('passkeyDefault') },
        ],
        button: t('addPasskey'),
        submit: async ({ password, code, name }) => {
          const options = await ask<CreationOptions>('POST', '/auth/passkeys/options', {
            password,
            totp: code,
          });
          await ask('POST', '/auth/passkeys', { name, credential: await createPasskey(options) });
          then(true);
        },
      }),
      action(t('later'), async () => then(false), 'plain'),
    ],
  }));
};
