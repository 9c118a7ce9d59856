/** The local demo's help for a visitor, who has neither password nor authenticator. */
import { ask } from './http.ts';

/** The demo's link sets this cookie, and the server checks it. */
export const isDemoVisitor = (): boolean => /(^|; )perennial_demo=/.test(document.cookie);

export const fillCredentials = async (form: HTMLFormElement): Promise<void> => {
  const { password, totp } = await ask<{ password: string; totp: string }>('POST', '/auth/demo/credentials');
  for (const input of form.querySelectorAll('input')) {
    if (input.type === 'password') input.value = password;
    if (input.autocomplete === 'one-time-code') input.value = totp;
  }
};
