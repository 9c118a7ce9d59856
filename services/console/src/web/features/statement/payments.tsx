import { accountMessages } from '@perennial/features/statement/messages';
import { useQuery } from '@tanstack/react-query';
import { api } from '../../api/client.ts';
import { useMe } from '../../api/me.ts';
import { useMessages, useT } from '../../i18n/hooks.ts';
import { DataTable } from '../../parts/data-table.tsx';
import { DialogButton } from '../../parts/form/dialog-button.tsx';
import { minorUnits, useMoney } from '../../parts/money.ts';
import { Section } from '../../parts/section.tsx';

export const Payments = ({ id, currency }: { id: string; currency: string }) => {
  const [t, a, money] = [useT(), useMessages(accountMessages), useMoney()];
  const mayWrite = useMe().can('credit.write');
  const params = { id };
  const query = useQuery({
    queryKey: ['contract', id, 'payments'],
    queryFn: ({ signal }) => api.get('/v1/contracts/{id}/payments', { params, signal }),
  });
  const record = (
    <DialogButton
      label={a('record')}
      form={{
        fields: [
          { kind: 'number', name: 'amount', label: a('amountIn', { currency }) },
          { kind: 'date', name: 'paidOn', label: a('date') },
          { kind: 'line', name: 'reference', label: a('reference') },
        ],
        bodyOf: ({ amount, paidOn = '', reference = '' }) => ({
          amount: Math.round(Number(amount) * minorUnits(currency)),
          paidOn,
          reference,
        }),
      }}
      send={(body) => api.post('/v1/contracts/{id}/payments', { params, body })}
      changes={[]}
    />
  );
  const reverse = (no: string) => (
    <DialogButton
      label={a('reverse')}
      aria-label={`${a('reverse')}: ${no}`}
      form={{
        fields: [{ kind: 'line', name: 'reason', label: t('common.reason') }],
        bodyOf: ({ reason = '' }) => ({ no, reason }),
      }}
      send={(body) => api.post('/v1/contracts/{id}/payments/reverse', { params, body })}
      changes={[]}
    />
  );
  return (
    <div id="payments">
      <Section title={a('payments')} actions={mayWrite ? record : null}>
        <DataTable
          query={query}
          keyOf={({ no }) => no}
          none={a('noPayments')}
          columns={[
            [a('amount'), ({ amount }) => money(amount, currency)],
            [a('kind.payment'), ({ no }) => no],
            [a('date'), ({ paidOn }) => paidOn],

            [a('reference'), ({ reference }) => reference],
            [
              t('common.state'),
              ({ no, reversedOn }) =>
                reversedOn ? a('reversed', { date: reversedOn }) : mayWrite && reverse(no),
            ],
          ]}
        />
      </Section>
    </div>
  );
};
