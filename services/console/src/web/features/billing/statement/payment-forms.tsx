/** The forms that record and allocate a customer's payment. */
import { Text } from '@mantine/core';
import type { CustomerAccount, CustomerPayment } from '@perennial/client/client';
import { dayAt } from '@perennial/domain/time/china';
import { accountMessages } from '@perennial/features/billing/statement/messages';
import { minorUnits } from '@perennial/messages/format/money';
import { api } from '../../../api/client.ts';
import { useNameOf } from '../../../api/directory.ts';
import { useMessages } from '../../../i18n/hooks.ts';
import { Facts } from '../../../parts/facts.tsx';
import { choicesOf } from '../../../parts/form/choices.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import { type Field, given, type Values } from '../../../parts/form/fields.ts';
import { useMoney } from '../../../parts/money.ts';
import { useAccount } from './balances.tsx';
import { RecordButton } from './entered.tsx';

const toMinor = (text: string | undefined, currency: string): number =>
  Math.round(Number(text ?? '') * minorUnits(currency));

/** One amount for each of the customer's contracts. */
const useShares = (account: CustomerAccount | undefined, payment?: CustomerPayment) => {
  const nameOf = useNameOf();
  const ids = [...new Set(account?.contracts.map(({ contract }) => contract))];
  return {
    fields: ids.map((id): Field => {
      const share = payment?.allocation.find(({ contract }) => contract === id);
      const initially = share && String(share.amount / minorUnits(payment?.currency));
      return {
        kind: 'number',
        name: `to:${id}`,
        label: nameOf('contracts', id) ?? id,
        optional: true,
        initially,
      };
    }),
    allocationOf: (values: Values, currency: string) =>
      ids
        .map((contract) => ({ contract, amount: toMinor(values[`to:${contract}`], currency) }))
        .filter(({ amount }) => amount !== 0),
  };
};

/** `billed`: the contract whose bill was sent ahead, and which the payment settles first. */
export const RecordPayment = ({
  customer: id,
  billed,
}: {
  customer: string;
  billed?: string | undefined;
}) => {
  const [a, money, nameOf, { data: account }] = [
    useMessages(accountMessages),
    useMoney(),
    useNameOf(),
    useAccount(id),
  ];
  const shares = useShares(account);
  const currencies = account?.balances.map(({ currency }) => currency) ?? [];
  const [first, second] = currencies;
  if (!account || !first) return null;
  const open = account.contracts.filter(({ balance }) => balance !== 0);
  return (
    <RecordButton
      label={a('record')}
      variant="filled"
      start="payment"
      intro={
        <>
          <Text size="sm">{a(billed ? 'recordBillLead' : 'recordLead')}</Text>
          <Facts
            rows={[
              [a('customer'), nameOf('customers', id)],
              ...open.map(({ contract, balance, currency }): [string, string] => [
                `${nameOf('contracts', contract)} ${second ? currency : ''}`,
                money(balance, currency),
              ]),
            ]}
          />
        </>
      }
      form={{
        fields: [
          {
            kind: 'choice',
            name: 'currency',
            label: a('currency'),
            choices: choicesOf(currencies),
            when: () => second !== undefined,
          },
          {
            kind: 'number',
            name: 'amount',
            label: second ? a('amount') : a('amountIn', { currency: first }),
            half: true,
          },
          { kind: 'date', name: 'paidOn', label: a('date'), initially: dayAt(Date.now()), half: true },
          { kind: 'line', name: 'reference', label: a('reference'), optional: true },
          {
            kind: 'flag',
            name: 'byHand',
            label: a('allocateByHand'),
            optional: true,
            when: () => shares.fields.length > 1,
          },
          ...shares.fields.map((field): Field => ({ ...field, when: ({ byHand }) => byHand === 'true' })),
        ],
        bodyOf: (values) => {
          const currency = values.currency || first;
          return {
            ...given(values, 'reference'),
            amount: toMinor(values.amount, currency),
            paidOn: values.paidOn ?? '',
            currency,
            contract: billed,
            allocation: values.byHand ? shares.allocationOf(values, currency) : [],
          };
        },
      }}
      send={(body, idempotencyKey) =>
        api.post('/v1/customers/{id}/payments', { params: { id }, body, idempotencyKey })
      }
    />
  );
};

export const Allocate = ({ account, payment }: { account: CustomerAccount; payment: CustomerPayment }) => {
  const [a, money, { fields, allocationOf }] = [
    useMessages(accountMessages),
    useMoney(),
    useShares(account, payment),
  ];
  const { no, amount, currency, reversedOn } = payment;
  if (reversedOn || fields.length < 2) return null;
  return (
    <DialogButton
      label={a('allocate')}
      aria-label={`${a('allocate')}: ${no}`}
      title={`${a('allocate')} · ${money(amount, currency)}`}
      intro={a('allocateLead')}
      draftName={no}
      form={{ fields, bodyOf: (values) => ({ no, allocation: allocationOf(values, currency) }) }}
      send={(body) =>
        api.post('/v1/customers/{id}/payments/allocate', { params: { id: account.customer }, body })
      }
      changes={[]}
    />
  );
};
