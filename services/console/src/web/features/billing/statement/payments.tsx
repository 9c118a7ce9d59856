import { Group } from '@mantine/core';
import { accountMessages } from '@perennial/features/billing/statement/messages';
import { useQuery } from '@tanstack/react-query';
import { api } from '../../../api/client.ts';
import { useNameOf } from '../../../api/directory.ts';
import { useMe } from '../../../api/me.ts';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { DataTable } from '../../../parts/data-table.tsx';
import { useMoney } from '../../../parts/money.ts';
import { Section } from '../../../parts/section.tsx';
import { useAccount } from './balances.tsx';
import { Reversal } from './entered.tsx';
import { Allocate, RecordPayment } from './payment-forms.tsx';

export const Payments = ({ customer: id, billed }: { customer: string; billed?: string | undefined }) => {
  const [t, a, money, nameOf] = [useT(), useMessages(accountMessages), useMoney(), useNameOf()];
  const [params, { can }, { data: account }] = [{ id }, useMe(), useAccount(id)];
  const query = useQuery({
    queryKey: ['customers', 'payments', id],
    queryFn: ({ signal }) => api.get('/v1/customers/{id}/payments', { params, signal }),
    staleTime: 0,
  });
  return (
    <div id="payments">
      <Section title={a('payments')} actions={<RecordPayment customer={id} billed={billed} />}>
        <DataTable
          query={query}
          keyOf={({ no }) => no}
          none={a('noPayments')}
          minWidth={860}
          columns={[
            [a('amount'), (one) => money(one.amount, one.currency)],
            [a('kind.payment'), ({ no }) => no],
            [a('date'), ({ paidOn }) => paidOn],
            [a('reference'), ({ reference }) => reference],
            [
              a('settles'),
              ({ settles, currency }) =>
                settles.map(({ contract, amount }) => (
                  <div key={contract} translate="no">
                    {nameOf('contracts', contract)} · {money(amount, currency)}
                  </div>
                )),
            ],
            [
              t('common.state'),
              (one) => (
                <Group gap="xs">
                  {account && can('credit.write') ? <Allocate account={account} payment={one} /> : null}
                  <Reversal
                    of={one}
                    send={(body) => api.post('/v1/customers/{id}/payments/reverse', { params, body })}
                  />
                </Group>
              ),
            ],
          ]}
        />
      </Section>
    </div>
  );
};
