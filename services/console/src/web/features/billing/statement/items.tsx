import { accountMessages } from '@perennial/features/billing/statement/messages';
import { minorUnits } from '@perennial/messages/format/money';
import { useQuery } from '@tanstack/react-query';
import { api, postForm } from '../../../api/client.ts';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { DataTable } from '../../../parts/data-table.tsx';
import { useMoney } from '../../../parts/money.ts';
import { Section } from '../../../parts/section.tsx';
import { RecordButton, Reversal } from './entered.tsx';

const kinds = ['charge', 'discount', 'invoice'] as const;

type Props = { id: string; currency: string; taxMilliPct: number | undefined };

export const Items = ({ id, currency, taxMilliPct }: Props) => {
  const [t, a, money] = [useT(), useMessages(accountMessages), useMoney()];
  const params = { id };
  const query = useQuery({
    queryKey: ['contract', id, 'account-items'],
    queryFn: ({ signal }) => api.get('/v1/contracts/{id}/account-items', { params, signal }),
  });
  const choices = kinds.map((value) => ({ value, label: a(`kind.${value}`) }));
  const hint = taxMilliPct === undefined ? undefined : a('taxHint', { percent: taxMilliPct / 1_000 });
  const record = (
    <RecordButton
      label={a('recordItem')}
      form={{
        fields: [
          { kind: 'choice', name: 'kind', label: a('item'), choices, initially: 'charge' },
          { kind: 'number', name: 'amount', label: a('amountIn', { currency }), hint },
          { kind: 'date', name: 'date', label: a('date') },
          {
            kind: 'date',
            name: 'dueOn',
            label: a('dueOn'),
            optional: true,
            when: ({ kind }) => kind === 'charge',
          },
          { kind: 'line', name: 'reference', label: a('itemReference') },
        ],
        bodyOf: ({ kind, amount, date = '', dueOn, reference = '' }) => ({
          kind: kinds.find((one) => one === kind) ?? 'charge',
          amount: Math.round(Number(amount) * minorUnits(currency)),
          currency,
          date,
          ...(kind === 'charge' && dueOn && { dueOn }),
          reference,
        }),
      }}
      send={(body, idempotencyKey) =>
        api.post('/v1/contracts/{id}/account-items', { params, body, idempotencyKey })
      }
    />
  );
  return (
    <div id="items">
      <Section title={a('accountItems')} actions={record}>
        <DataTable
          query={query}
          keyOf={({ no }) => no}
          none={a('noItems')}
          columns={[
            [a('amount'), (one) => money(one.amount, one.currency)],
            [a('item'), ({ no, kind }) => `${a(`kind.${kind}`)} ${no}`],
            [a('date'), ({ date }) => date],
            [a('itemReference'), ({ reference }) => reference],
            [
              t('common.state'),
              (one) => (
                <Reversal
                  of={one}
                  send={(body) => postForm('/v1/contracts/{id}/account-items/reverse', { params, body })}
                />
              ),
            ],
          ]}
        />
      </Section>
    </div>
  );
};
