/** Signs a customer's contact in with a mailed code alone. */
import { el } from './dom.ts';
import { action, codeField, emailField, form } from './form.ts';
import { ask } from './http.ts';
import { consoleUrl, goTo, show, t } from './page.ts';
import { loadVendor } from './vendor.ts';

type Verified = { customers?: { id: string; name: string }[] };

export const portalCodeForm = (next: string | null, back: () => void): void => {
  const showWith = (content: () => Node[]): void =>
    show(() => ({
      title: t('portalCode'),
      body: [...content(), action(t('backToSignIn'), async () => back(), 'link')],
    }));
  const verify = async (body: { challenge: string; code: string; customer?: string }): Promise<void> => {
    const { customers } = await ask<Verified>('POST', '/auth/sign-in/code/verify', body);
    if (customers)
      return showWith(() => [
        el('p', {}, t('portalCode.customer')),
        ...customers.map(({ id, name }) => action(name, () => verify({ ...body, customer: id }), 'plain')),
      ]);
    // Makes the browser remember its vendor.
    await loadVendor();
    goTo(next ?? consoleUrl());
  };
  const send = async (email: string): Promise<void> => {
    const { challenge } = await ask<{ challenge: string }>('POST', '/auth/sign-in/code', { email });
    showWith(() => [
      form({
        fields: [{ ...codeField(), hint: t('portalCode.sent') }],
        button: t('signIn'),
        submit: ({ code = '' }) => verify({ challenge, code }),
      }),
      action(t('resendCode'), () => send(email), 'plain'),
    ]);
  };
  showWith(() => [
    el('p', {}, t('portalCode.intro')),
    form({ fields: [emailField()], button: t('sendCode.email'), submit: ({ email = '' }) => send(email) }),
  ]);
};
