/** "Forgot password": asks for the address, and says the same whether or not it has an account. */
import { el } from './dom.ts';
import { action, emailField, form } from './form.ts';
import { ask } from './http.ts';
import { show, t } from './page.ts';

export const forgotForm = (next: string | null, back: () => void): void => {
  const showWith = (content: () => Node[]): void =>
    show(() => ({
      title: t('forgot'),
      body: [
        ...content(),
        el('p', { class: 'note' }, t('forgotNoFactor')),
        action(t('backToSignIn'), async () => back(), 'plain'),
      ],
    }));
  showWith(() => [
    el('p', {}, t('forgotIntro')),
    form({
      fields: [emailField()],
      button: t('sendLink'),
      submit: async ({ email }) => {
        await ask('POST', '/auth/password/forgot', { email, ...(next && { next }) });
        showWith(() => [el('p', { role: 'status' }, t('forgotSent'))]);
      },
    }),
  ]);
};
