/** Every contract year, those that need attention first. A customer, or a link from a contract, goes straight to the running year. */

import { Group, Progress, SegmentedControl, Select, Stack, Text } from '@mantine/core';
import type { ContractYearSummary } from '@perennial/client/client';
import { contractYearPages } from '@perennial/features/customers/contract-year/messages';
import { yearMessages } from '@perennial/messages/customers/contract-year';
import { todayIn } from '@perennial/messages/format/time';
import { IconCalendarCheck } from '@tabler/icons-react';
import { getRouteApi, Navigate } from '@tanstack/react-router';
import { api } from '../../../api/client.ts';
import { useEntries, useNameOf } from '../../../api/directory.ts';
import { useMe } from '../../../api/me.ts';
import { usePagedList } from '../../../api/paging.ts';
import { useMessages } from '../../../i18n/hooks.ts';
import { type Column, DataTable } from '../../../parts/data-table.tsx';
import { Figures } from '../../../parts/figures.tsx';
import { ButtonLink, TextLink } from '../../../parts/links.tsx';
import { PageTitle } from '../../../parts/page-title.tsx';
import { Empty } from '../../../parts/state.tsx';
import { YearBadge } from './parts.tsx';

const { useSearch, useNavigate } = getRouteApi('/contract-years');

const states = ['open', 'overdue', 'closed', 'all'] as const;

const Done = ({ summary: { done, open, overdue, missed } }: Pick<ContractYearSummary, 'summary'>) => {
  const s = useMessages(contractYearPages);
  const total = done + open + overdue + missed;
  return (
    <Group gap="xs" wrap="nowrap">
      <Progress.Root w={96} size="sm" aria-hidden>
        <Progress.Section withAria={false} color="teal" value={(100 * done) / (total || 1)} />
        <Progress.Section withAria={false} color="red" value={(100 * (overdue + missed)) / (total || 1)} />
      </Progress.Root>
      <Text size="sm" textWrap="nowrap">
        {s('done', { done, total })}
      </Text>
    </Group>
  );
};

const Filter = ({
  of,
  name,
  label,
  all,
}: {
  of: 'customers' | 'people';
  name: 'customer' | 'owner';
  label: string;
  all: string;
}) => {
  const [search, navigate] = [useSearch(), useNavigate()];
  return (
    <Select
      size="xs"
      searchable
      limit={50}
      aria-label={label}
      placeholder={all}
      data={useEntries(of).map(({ id, name }) => ({ value: id, label: name }))}
      value={search[name] ?? null}
      onChange={(value) => void navigate({ search: { ...search, [name]: value ?? undefined } })}
    />
  );
};

export const PortfolioPage = () => {
  const s = useMessages(contractYearPages);
  const y = useMessages(yearMessages);
  const [nameOf, me, search, navigate] = [useNameOf(), useMe(), useSearch(), useNavigate()];
  const isCustomer = me.customer !== undefined;
  const state =
    states.find((one) => one === search.state) ?? (isCustomer || search.contract ? 'all' : 'open');
  const filter = { ...search, state };
  const query = usePagedList({
    queryKey: ['contract-years', 'list', filter],
    fetchPage: (position, signal) =>
      api.get('/v1/contract-years', { query: { ...filter, ...position }, signal }),
    keepsRows: true,
    staleTime: 0,
  });
  const [items, totals] = [query.data?.items, query.data?.first?.totals];
  const running =
    items?.filter(({ from, to, timeZone }) => from <= todayIn(timeZone) && todayIn(timeZone) <= to) ?? [];
  const [only, another] = running.length > 0 ? running : (items ?? []);
  if ((isCustomer || search.contract) && only && !another && !query.isPlaceholderData)
    return <Navigate to="/contract-years/$id" params={{ id: only.id }} replace />;
  const columns: Column<ContractYearSummary>[] = [
    [
      s('year'),
      ({ id, contract }) => (
        <TextLink to="/contract-years/$id" params={{ id }} size="sm" fw={550} translate="no" data-row>
          {nameOf('contracts', contract)}
        </TextLink>
      ),
    ],
    [s('customer'), ({ customer }) => <span translate="no">{nameOf('customers', customer)}</span>],
    [s('period'), ({ from, to }) => `${from} – ${to}`],
    [y('state'), (year) => <YearBadge year={year} />],
    [s('progress'), ({ summary }) => <Done summary={summary} />],
    [s('next'), ({ summary: { next } }) => next && `${next.dueOn} ${y(`kind.${next.kind}`)}`],
  ];
  if (!isCustomer)
    columns.push([
      y('owner'),
      ({ summary }) => <span translate="no">{nameOf('people', summary.next?.owner)}</span>,
    ]);
  return (
    <Stack>
      <PageTitle
        title={s('title')}
        actions={
          <ButtonLink to="/problems" size="xs" variant="default">
            {s('problems')}
          </ButtonLink>
        }
      />
      {totals ? (
        <Figures
          figures={[
            [s('title'), totals.years],
            [y('state.done'), totals.done],
            [y('state.open'), totals.open],
            [y('state.overdue'), totals.overdue],
          ]}
        />
      ) : null}
      {isCustomer ? null : (
        <Group gap="xs">
          <SegmentedControl
            size="xs"
            aria-label={y('state')}
            data={states.map((value) => ({ value, label: s(`filter.${value}`) }))}
            value={state}
            onChange={(value) => void navigate({ search: { ...search, state: value } })}
          />
          <Filter of="customers" name="customer" label={s('customer')} all={s('allCustomers')} />
          <Filter of="people" name="owner" label={y('owner')} all={s('allOwners')} />
        </Group>
      )}
      {items?.length === 0 && !query.hasNextPage && Object.keys(search).length === 0 ? (
        <Empty title={s('empty')} icon={IconCalendarCheck}>
          {s('emptyHint')}
        </Empty>
      ) : (
        <DataTable
          query={query}
          keyOf={({ id }) => id}
          columns={columns}
          none={s('noMatch')}
          minWidth={900}
        />
      )}
    </Stack>
  );
};
