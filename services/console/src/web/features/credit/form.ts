import type { CreditCommandName } from '@perennial/domain/credit/rules';
import { type Form, given } from '../../parts/form/fields.ts';
import { type Spoken, words } from '../../words/words.ts';

export const creditFormWords = words({
  reason: ['原因', 'Reason'],
  invoice: ['发票号；留空则从下期年费中扣减', 'Number of the invoice; empty: the next fee is lowered'],
});

/** Every step says why; where money moves, also where to. */
export const creditForm = (name: CreditCommandName, say: Spoken<typeof creditFormWords>): Form => {
  const settles = name === 'apply' || name === 'reverse';
  return {
    fields: [
      { kind: 'line', name: 'invoice', label: say.invoice, optional: true, when: () => settles },
      { kind: 'text', name: 'reason', label: say.reason },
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
