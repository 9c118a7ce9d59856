/** The ticket list: open tickets by time to breach, or closed ones. */

import { Chip, Group, SegmentedControl, Select, Stack, Text } from '@mantine/core';
import { clockStates } from '@perennial/domain/contracts/sla/rules';
import { useQuery } from '@tanstack/react-query';
import { getRouteApi } from '@tanstack/react-router';
import { useState } from 'react';
import { useMe } from '../../../../api/me.ts';
import { usePagedList } from '../../../../api/paging.ts';
import { queries, reporting } from '../../../../api/reporting.ts';
import { useT } from '../../../../i18n/hooks.ts';
import { PageTitle } from '../../../../parts/page-title.tsx';
import { PagedList, Truncated } from '../../../../parts/paged-list.tsx';
import { SavedViews } from '../../../../parts/saved-views.tsx';
import { Empty } from '../../../../parts/state.tsx';
import { BulkBar } from '../bulk/bar.tsx';
import { TicketFilters } from '../filters.tsx';
import { clockMs, useLiveTickets } from '../live.ts';
import { NewTicketButton } from '../new-button.tsx';
import { TicketTable } from '../table.tsx';
import { CustomFilters } from './custom-filters.tsx';
import { ExportButton } from './export-button.tsx';
import { statesOf, type TicketsSearch } from './search.ts';

const { useSearch, useNavigate } = getRouteApi('/tickets');

/** Only one of the two queries is enabled. */
const useTickets = ({ closed, ...filter }: TicketsSearch) => {
  const open = useQuery({
    ...queries.tickets.due.queryOptions({ ...filter, limit: 500 }),
    enabled: !closed,
    refetchInterval: clockMs,
  });
  const input = { ...filter, state: statesOf({ closed }) };
  const past = usePagedList({
    queryKey: [...queries.tickets.list.pathKey(), 'closed', input],
    fetchPage: (position, signal) => reporting.tickets.list.query({ ...input, ...position }, { signal }),
    enabled: closed !== undefined,
  });
  return closed ? { query: past, open: undefined } : { query: open, open: open.data };
};

export const TicketsPage = () => {
  const t = useT();
  const search = useSearch();
  const navigate = useNavigate();
  useLiveTickets();
  const { query, open } = useTickets(search);
  const [picked, onChange] = useState<string[]>([]);
  // Only what is on the page counts, so a filter never hides a ticket that a command would change.
  const selected = picked.filter((no) => query.data?.items.some((ticket) => ticket.no === no));
  const selection = useMe().can('ticket.bulk') ? { selected, onChange } : undefined;
  const { customer, email } = useMe();
  const isCustomer = customer !== undefined;
  const { closed, sla, ...filter } = search;
  const kept = { ...(closed ? { closed } : {}), ...(sla ? { sla } : {}) };
  return (
    <Stack>
      <PageTitle
        title={t('page.tickets')}
        actions={
          <>
            <ExportButton search={search} />
            <SavedViews />
            <NewTicketButton />
          </>
        }
      >
        <SegmentedControl
          size="xs"
          aria-label={t('ticketList.filter')}
          value={closed === true ? 'closed' : (closed ?? 'open')}
          onChange={(value) =>
            void navigate({
              search: value === 'open' ? filter : { ...filter, closed: value === 'closed' || 'all' },
            })
          }
          data={[
            { value: 'open', label: t('ticketList.open') },
            { value: 'closed', label: t('ticketList.closed') },
            { value: 'all', label: t('ticketList.all') },
          ]}
        />
        {open === undefined ? null : (
          <Text size="sm" c="dimmed">
            {t('ticketList.total', { n: open.total })}
          </Text>
        )}
      </PageTitle>
      <Group gap="xs">
        <TicketFilters
          filter={filter}
          onChange={(next) => void navigate({ search: { ...next, ...kept }, replace: true })}
        />
        {isCustomer && email ? (
          <Chip
            size="xs"
            variant="outline"
            checked={filter.requester === email}
            onChange={(isMine) =>
              void navigate({ search: { ...search, requester: isMine ? email : undefined }, replace: true })
            }
          >
            {t('ticketList.mine')}
          </Chip>
        ) : null}
        <Select
          size="xs"
          w={150}
          aria-label={t('ticketList.sla')}
          placeholder={t('ticketList.sla')}
          clearable
          value={sla ?? null}
          data={clockStates.map((state) => ({ value: state, label: t(`clockState.${state}`) }))}
          onChange={(value) => {
            const chosen = clockStates.find((state) => state === value);
            const { sla: _before, ...rest } = kept;
            void navigate({
              search: { ...filter, ...rest, ...(chosen ? { sla: chosen } : {}) },
              replace: true,
            });
          }}
        />
        <CustomFilters
          filter={filter}
          onChange={(change) => void navigate({ search: { ...filter, ...kept, ...change }, replace: true })}
        />
      </Group>
      <PagedList
        query={query}
        empty={<Empty title={t('ticketList.empty')}>{t('ticketList.emptyHint')}</Empty>}
      >
        {(items) => (
          <TicketTable
            tickets={items}
            selection={selection}
            without={[
              ...(isCustomer ? (['customer', 'assignee'] as const) : []),
              ...(closed === true ? (['timeLeft'] as const) : []),
            ]}
          />
        )}
      </PagedList>
      <Truncated list={open} />
      {selection ? <BulkBar {...selection} /> : null}
    </Stack>
  );
};
