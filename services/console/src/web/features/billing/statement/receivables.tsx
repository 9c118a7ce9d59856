import { Text } from '@mantine/core';
import { accountMessages } from '@perennial/features/billing/statement/messages';
import { useQuery } from '@tanstack/react-query';
import { api } from '../../../api/client.ts';
import { useMe } from '../../../api/me.ts';
import { useMessages } from '../../../i18n/hooks.ts';
import type { Column } from '../../../parts/data-table.tsx';
import { useMoney } from '../../../parts/money.ts';

export const useReceivables = () =>
  useQuery({
    queryKey: ['receivables'],
    queryFn: ({ signal }) => api.get('/v1/receivables', { signal }),
    enabled: useMe().can('receivable.read'),
    staleTime: 0,
  });

export const AmountCell = ({ amount, currency }: { amount: number; currency: string }) => {
  const money = useMoney();
  return (
    <Text size="sm" style={{ whiteSpace: 'nowrap' }} translate="no">
      {amount === 0 ? '–' : money(amount, currency)}
    </Text>
  );
};

/** For a list of customers. A column that would be empty is left out. */
export const useMoneyColumns = (): { columns: Column<{ id: string }>[]; error: Error | null } => {
  const [a, { data, error }] = [useMessages(accountMessages), useReceivables()];
  const columns = (['unpaid', 'overdue', 'prepaid'] as const)
    .filter((name) => data?.totals.some((total) => total[name]))
    .map(
      (name): Column<{ id: string }> => [
        a(name),
        ({ id }) => {
          const own = data?.items.filter(({ customer }) => customer === id) ?? [];
          return own.length === 0
            ? '–'
            : own.map((one) => <AmountCell key={one.currency} amount={one[name]} currency={one.currency} />);
        },
      ],
    );
  return { columns, error };
};
