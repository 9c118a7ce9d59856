import type { CreditCommandName } from '@perennial/domain/contracts/credit/rules';
import type { Translate } from '../../../i18n/hooks.ts';
import { type Form, given } from '../../../parts/form/fields.ts';

/** Every command needs a reason. Those that settle money also take an invoice number. */
export const creditForm = (name: CreditCommandName, t: Translate): Form => {
  const settles = name === 'apply' || name === 'reverse';
  return {
    fields: [
      { kind: 'line', name: 'invoice', label: t('credit.invoice'), optional: true, when: () => settles },
      { kind: 'text', name: 'reason', label: t('common.reason') },
    ],
    bodyOf: (values) => {
      const { invoice } = given(values, 'invoice');
      return {
        ...given(values, 'reason'),
        ...(settles ? (invoice === undefined ? { nextFee: true } : { invoice }) : {}),
      };
    },
  };
};
