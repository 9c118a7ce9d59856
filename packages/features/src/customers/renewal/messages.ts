import { amountText } from '@perennial/messages/format/money';
import { defineMessages, type Locale } from '@perennial/messages/translate';
import { texts as en } from './messages/en.ts';
import { texts as zhCN } from './messages/zh-CN.ts';
import type { Renewal } from './records.ts';

export const renewalMessages = defineMessages(en, zhCN);

type Fees = Pick<Renewal, 'fee' | 'oldFee' | 'currency'>;
type Terms = Fees & Pick<Renewal, 'from' | 'to'>;

export const renewalWords = ({ from, to, fee, currency }: Terms, locale: Locale) => ({
  from,
  to,
  fee: amountText(fee, currency, locale),
});

export const feeChangeText = ({ fee, oldFee, currency }: Fees, locale: Locale): string | undefined => {
  if (!oldFee) return undefined;
  const t = renewalMessages(locale);
  if (fee === oldFee) return t('fee.same');
  const difference = Math.abs(fee - oldFee);
  return t(fee > oldFee ? 'fee.higher' : 'fee.lower', {
    old: amountText(oldFee, currency, locale),
    amount: amountText(difference, currency, locale),
    percent: Math.round((difference * 1_000) / oldFee) / 10,
  });
};

type Shown = Terms &
  Pick<Renewal, 'state' | 'onPaper' | 'remark'> & {
    isUnconfirmed: boolean;
    signer?: { name: string; authentication?: string | undefined } | undefined;
  };

/** The first line is the state. */
export const renewalLines = (renewal: Shown, locale: Locale): string[] => {
  const t = renewalMessages(locale);
  const { state, onPaper, isUnconfirmed, remark, signer } = renewal;
  return [
    t(`state.${onPaper && state !== 'confirmed' ? 'entered' : state}`),
    t('terms', renewalWords(renewal, locale)),
    isUnconfirmed && t('unconfirmed'),
    remark && t('remark', { remark }),
    signer && t(signer.authentication === 'mailed-code' ? 'confirmedBy' : 'signedBy', { name: signer.name }),
  ].flatMap((line) => line || []);
};
