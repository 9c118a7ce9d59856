/** What a customer owes under each contract, and in total. */

import { Group, Stack, Text } from '@mantine/core';
import { accountMessages } from '@perennial/features/billing/statement/messages';
import { balanceLines } from '@perennial/features/billing/statement/report/ageing';
import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { api } from '../../../api/client.ts';
import { useMe } from '../../../api/me.ts';
import { useLocale, useMessages } from '../../../i18n/hooks.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import { TextLink } from '../../../parts/links.tsx';
import { useMoney } from '../../../parts/money.ts';
import { Failed } from '../../../parts/state.tsx';

export const useAccount = (id: string) =>
  useQuery({
    queryKey: ['customers', 'account', id],
    queryFn: ({ signal }) => api.get('/v1/customers/{id}/account', { params: { id }, signal }),
    staleTime: 0,
  });

const Amount = ({ children, text }: { children: ReactNode; text: string }) => (
  <Group justify="space-between">
    {children}
    <Text size="sm" fw={600} translate="no">
      {text}
    </Text>
  </Group>
);

export const ContractBalance = ({ customer, id, label }: { customer: string; id: string; label: string }) => {
  const [a, money, { can }] = [useMessages(accountMessages), useMoney(), useMe()];
  const own = useAccount(customer).data?.contracts.filter(({ contract }) => contract === id);
  return own?.map(({ currency, balance, isCounted }) => (
    <Stack key={currency} gap={4}>
      <Amount text={balance < 0 ? `${a('prepaid')} ${money(-balance, currency)}` : money(balance, currency)}>
        <TextLink to="/statements/$id" params={{ id }} search={own.length > 1 ? { currency } : {}} size="sm">
          {label}
        </TextLink>
      </Amount>
      {isCounted ? null : (
        <Group justify="space-between" gap={4}>
          <Text size="xs" c="dimmed">
            {a('notCounted')}
          </Text>
          {can('credit.write') ? (
            <DialogButton
              label={a('confirmDebt')}
              intro={a('confirmDebtLead', { amount: money(balance, currency) })}
              form={{ fields: [], bodyOf: () => ({}) }}
              send={() => api.post('/v1/contracts/{id}/confirm-debt', { params: { id } })}
              changes={[]}
            />
          ) : null}
        </Group>
      )}
    </Stack>
  ));
};

export const CustomerBalance = ({ id }: { id: string }) => {
  const [locale, money, { data, error }] = [useLocale(), useMoney(), useAccount(id)];
  if (error) return <Failed error={error} />;
  return data?.balances.flatMap((one) =>
    balanceLines(one, locale).map(({ label, amount }, i) => (
      <Amount key={`${one.currency} ${label}`} text={money(amount, one.currency)}>
        {i === 0 ? (
          <TextLink to="/ledgers/$id" params={{ id }} size="sm" fw={600}>
            {label}
          </TextLink>
        ) : (
          <Text size="sm" c="dimmed">
            {label}
          </Text>
        )}
      </Amount>
    )),
  );
};
