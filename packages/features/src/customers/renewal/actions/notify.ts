import type { Scope } from '@perennial/domain/scope/rules';
import { notify } from '@perennial/store/platform/notification/notify';
import type { Delivery } from '@perennial/store/platform/notification/port';
import { findRecipients, ownersOf } from '@perennial/store/platform/notification/recipients';
import type { JobDeps } from '../../../background.ts';
import { renewalMessages, renewalWords } from '../messages.ts';
import { isAgreed } from '../queries/next.ts';
import type { Renewal } from '../records.ts';

/** Staff are notified of the owner's answer, and the owner of an entry that they were not asked about. */
export const noticesOf = async (
  { store, now, consoleUrl }: Pick<JobDeps, 'store' | 'now' | 'consoleUrl'>,
  scope: Scope,
  renewal: Renewal,
): Promise<Delivery[]> => {
  const { tenant, customer, no, state, remark, approval, next, contract } = renewal;
  if (state === 'pending' || state === 'withdrawn' || (state === 'entered' && approval)) return [];
  const { name = customer } = (await store.registers.get(scope, 'customers', customer)) ?? {};
  return notify({
    id: `renewal/${tenant}/${no}`,
    tenant,
    customer,
    about: no,
    event: 'reminder',
    needsAnswer: state !== 'entered',
    now: now(),
    to:
      state === 'entered'
        ? await ownersOf(store, scope, customer)
        : await findRecipients(store, scope, { of: [null], roles: ['lead', 'administrator'] }),
    text: ({ locale }) => {
      const t = renewalMessages(locale);
      const lines = [
        t('terms', renewalWords(renewal, locale)),
        remark && t('remark', { remark }),
        state === 'entered'
          ? t('mail.object')
          : `${consoleUrl}/contracts/${isAgreed(renewal) ? next : contract}`,
      ];
      return { subject: t(`mail.${state}`, { customer: name }), text: lines.filter(Boolean).join('\n') };
    },
  });
};
