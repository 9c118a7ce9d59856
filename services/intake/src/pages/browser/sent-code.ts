/** The second factor of an account without an authenticator: a sent code where that is allowed, or enrolment. */
import { el } from './dom.ts';
import { enrolTotp, offerPasskey } from './enrol.ts';
import { action, codeField, form } from './form.ts';
import { ask } from './http.ts';
import { show, t } from './page.ts';

type Channel = 'email' | 'wecom';
type Methods = { channels: Channel[]; mayEnrol: boolean };

export const methods = (): Promise<Methods> => ask('GET', '/auth/two-factor/methods');

const sendCode = async (channel: Channel, then: (mustEnrol: boolean) => Promise<void>): Promise<void> => {
  await ask('POST', '/auth/two-factor/send-code', { channel });
  show(() => ({
    title: t('secondFactor'),
    body: [
      form({
        fields: [{ ...codeField(), hint: t(`codeSent.${channel}`) }],
        button: t('signIn'),
        submit: async ({ code }) => {
          const { mustEnrol } = await ask<{ mustEnrol: boolean }>('POST', '/auth/two-factor/verify-code', {
            code,
          });
          await then(mustEnrol);
        },
      }),
      action(t('resendCode'), () => sendCode(channel, then), 'plain'),
    ],
  }));
};

/** Needs the session that the password opened. */
export const chooseSecondFactor = async (
  password: string,
  then: (hasPasskey: boolean) => void,
): Promise<void> => {
  const enrol = (): Promise<void> => enrolTotp(password, () => offerPasskey(then));
  const { channels, mayEnrol } = await methods();
  if (channels.length === 0) return enrol();
  const afterCode = async (mustEnrol: boolean): Promise<void> => (mustEnrol ? enrol() : then(false));
  show(() => ({
    title: t('secondFactor'),
    body: [
      el('p', {}, t('sendCodeIntro')),
      ...channels.map((channel) => action(t(`sendCode.${channel}`), () => sendCode(channel, afterCode))),
      mayEnrol ? action(t('enrol'), enrol, 'plain') : undefined,
    ],
  }));
};
