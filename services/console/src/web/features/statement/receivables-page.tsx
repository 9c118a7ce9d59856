import { Button, Stack, Text } from '@mantine/core';
import { accountMessages } from '@perennial/features/statement/messages';
import { type AgeingRow, ageingRows, amountHeadings } from '@perennial/features/statement/report/ageing';
import { useQuery } from '@tanstack/react-query';
import { api } from '../../api/client.ts';
import { useLocale, useMessages } from '../../i18n/hooks.ts';
import { type Column, DataTable } from '../../parts/data-table.tsx';
import { Figures } from '../../parts/figures.tsx';
import { TextLink } from '../../parts/links.tsx';
import { useMoney } from '../../parts/money.ts';
import { Note } from '../../parts/note.tsx';
import { PageTitle } from '../../parts/page-title.tsx';
import { Section } from '../../parts/section.tsx';
import { Entries } from './entries.tsx';

const format = 'Excel';

const nameCell = ({ customer: id, name }: AgeingRow) =>
  id === undefined ? (
    <b>{name}</b>
  ) : (
    <TextLink to="/ledgers/$id" params={{ id }} size="sm" translate="no">
      {name}
    </TextLink>
  );

export const ReceivablesPage = () => {
  const [a, money, locale] = [useMessages(accountMessages), useMoney(), useLocale()];
  const { data, error, refetch } = useQuery({
    queryKey: ['receivables'],
    queryFn: ({ signal }) => api.get('/v1/receivables', { signal }),
    staleTime: 0,
  });
  const amountColumns = amountHeadings.map(
    (heading, i): Column<AgeingRow> => [
      a(heading),
      ({ amounts, currency }) => (
        <Text size="sm" fw={i === 0 ? 600 : undefined} style={{ whiteSpace: 'nowrap' }} translate="no">
          {amounts[i] ? money(amounts[i], currency) : '–'}
        </Text>
      ),
    ],
  );
  const excel = (
    <Button
      component="a"
      href={`/exports/receivables.xlsx?lang=${locale}`}
      size="xs"
      variant="default"
      translate="no"
    >
      {format}
    </Button>
  );
  return (
    <Stack>
      <PageTitle title={a('receivables')} actions={excel} />
      <Note>{a('receivablesLead')}</Note>
      <Figures
        figures={(data?.totals ?? []).map(({ currency, balance }) => [
          `${a('owes')} · ${currency}`,
          money(balance, currency),
        ])}
      />
      <DataTable
        query={{ data: data && { items: ageingRows(data, locale) }, error, refetch }}
        keyOf={({ customer, currency }) => `${customer} ${currency}`}
        none={a('nothingOwed')}
        minWidth={1100}
        columns={[[a('customer'), nameCell], ...amountColumns]}
      />
      {data?.upgradeDifferences.length ? (
        <Section title={a('upgradeDifferences')}>
          <Note>{a('upgradeLead')}</Note>
          <Entries entries={data.upgradeDifferences} />
        </Section>
      ) : null}
    </Stack>
  );
};
