import { accountMessages } from '@perennial/features/statement/messages';
import { useQuery } from '@tanstack/react-query';
import { api } from '../../api/client.ts';
import { useMessages, useT } from '../../i18n/hooks.ts';
import { DataTable } from '../../parts/data-table.tsx';
import { minorUnits, useMoney } from '../../parts/money.ts';
import { Section } from '../../parts/section.tsx';
import { RecordButton, Reversal } from './entered.tsx';

export const Payments = ({ id, currency }: { id: string; currency: string }) => {
  const [t, a, money] = [useT(), useMessages(accountMessages), useMoney()];
  const params = { id };
  const query = useQuery({
    queryKey: ['contract', id, 'payments'],
    queryFn: ({ signal }) => api.get('/v1/contracts/{id}/payments', { params, signal }),
  });
  const record = (
    <RecordButton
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
          currency,
        }),
      }}
      send={(body, idempotencyKey) =>
        api.post('/v1/contracts/{id}/payments', { params, body, idempotencyKey })
      }
    />
  );
  return (
    <div id="payments">
      <Section title={a('payments')} actions={record}>
        <DataTable
          query={query}
          keyOf={({ no }) => no}
          none={a('noPayments')}
          columns={[
            [a('amount'), (one) => money(one.amount, one.currency)],
            [a('kind.payment'), ({ no }) => no],
            [a('date'), ({ paidOn }) => paidOn],
            [a('reference'), ({ reference }) => reference],
            [
              t('common.state'),
              (one) => (
                <Reversal
                  of={one}
                  send={(body) => api.post('/v1/contracts/{id}/payments/reverse', { params, body })}
                />
              ),
            ],
          ]}
        />
      </Section>
    </div>
  );
};
