import { notify } from '../notification/notify.ts';
import type { Delivery } from '../notification/port.ts';
import type { Passkey, PasskeyMail } from './port.ts';

/** Notifies the owner, so that a change made with a stolen session is noticed. */
export const noticeOf = (
  kind: 'passkeyAdded' | 'passkeyRemoved',
  { id, tenant, customer, person, name: passkey }: Passkey,
  { email, name, locale, timeZone }: PasskeyMail,
  at: number,
): Delivery[] =>
  notify({
    id: `passkey/${tenant}/${kind}/${at}/${id.slice(0, 40)}`,
    tenant,
    customer,
    event: kind,
    about: `passkey-${id.slice(0, 16)}`,
    now: at,
    to: [{ id: person, locale, contacts: { email } }],
    letter: { kind, name, passkey, at, timeZone },
  });
