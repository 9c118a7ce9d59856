import { Button, Select, Stack, Text } from '@mantine/core';
import { accountMessages } from '@perennial/features/billing/statement/messages';
import {
  type AgeingRow,
  ageingRows,
  headlines,
  overdueAges,
} from '@perennial/features/billing/statement/report/ageing';
import { useNavigate } from '@tanstack/react-router';
import { useEntries } from '../../../api/directory.ts';
import { useMe } from '../../../api/me.ts';
import { useLocale, useMessages } from '../../../i18n/hooks.ts';
import { type Column, DataTable } from '../../../parts/data-table.tsx';
import { Figures } from '../../../parts/figures.tsx';
import { TextLink } from '../../../parts/links.tsx';
import { useMoney } from '../../../parts/money.ts';
import { Note } from '../../../parts/note.tsx';
import { PageTitle } from '../../../parts/page-title.tsx';
import { Section } from '../../../parts/section.tsx';
import { Entries } from './entries.tsx';
import { EditPayee } from './payee.tsx';
import { AmountCell, useReceivables } from './receivables.tsx';

const format = 'Excel';

const nameCell = ({ customer: id, name }: AgeingRow) =>
  id === undefined ? (
    <b>{name}</b>
  ) : (
    <TextLink to="/ledgers/$id" params={{ id }} size="sm" translate="no" display="block" miw="13em">
      {name}
    </TextLink>
  );

/** In one cell, because a column for each age does not fit a laptop's screen. */
const Ages = ({ row: { ageing, currency } }: { row: AgeingRow }) => {
  const [a, money] = [useMessages(accountMessages), useMoney()];
  return overdueAges
    .filter((age) => ageing[age] > 0)
    .map((age) => (
      <Text key={age} size="xs" c="dimmed" style={{ whiteSpace: 'nowrap' }} translate="no">
        {a('labelled', { label: a(`age.${age}`), text: money(ageing[age], currency) })}
      </Text>
    ));
};

/** Also reaches the customers that owe nothing. */
const FindCustomer = () => {
  const [label, customers, navigate] = [
    useMessages(accountMessages)('findCustomer'),
    useEntries('customers'),
    useNavigate(),
  ];
  return (
    <Select
      searchable
      size="xs"
      w={280}
      limit={50}
      aria-label={label}
      placeholder={label}
      data={customers.map(({ id, name }) => ({ value: id, label: name }))}
      onChange={(id) => id && void navigate({ to: '/ledgers/$id', params: { id } })}
    />
  );
};

export const ReceivablesPage = () => {
  const [a, money, locale] = [useMessages(accountMessages), useMoney(), useLocale()];
  const [{ data, error, refetch }, { can }] = [useReceivables(), useMe()];
  const totals = data?.totals ?? [];
  const columns = headlines
    .filter((name) => totals.some((total) => total[name]))
    .map(
      (name): Column<AgeingRow> => [
        a(name),
        (row) => (
          <>
            <AmountCell amount={row[name]} currency={row.currency} />
            {name === 'overdue' ? <Ages row={row} /> : null}
          </>
        ),
      ],
    );
  if (can('credit.write'))
    columns.push([
      a('kind.payment'),
      ({ customer: id }) =>
        id && (
          <TextLink
            to="/ledgers/$id"
            params={{ id }}
            search={{ start: 'payment' }}
            size="sm"
            style={{ whiteSpace: 'nowrap' }}
          >
            {a('record')}
          </TextLink>
        ),
    ]);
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
      <PageTitle
        title={a('receivables')}
        actions={
          <>
            {can('credit.write') ? <EditPayee /> : null}
            {excel}
          </>
        }
      />
      <Note>{a('receivablesLead')}</Note>
      {totals.map((total) => (
        <Figures
          key={total.currency}
          figures={headlines
            .filter((name) => name !== 'unconfirmed' || total[name] > 0)
            .map((name) => [a(name), money(total[name], total.currency)])}
        />
      ))}
      <FindCustomer />
      <DataTable
        query={{ data: data && { items: ageingRows(data, locale) }, error, refetch }}
        keyOf={({ customer, currency }) => `${customer} ${currency}`}
        none={a('nothingOwed')}
        minWidth={860}
        columns={[[a('customer'), nameCell], ...columns]}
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
