/** Tickets in one list: the open ones by time to breach, or those that are closed. */

import { Group, SegmentedControl, Select, Stack, Text } from '@mantine/core';
import { clockStates } from '@perennial/domain/sla/rules';
import { endedStates } from '@perennial/domain/ticket/rules';
import { useQuery } from '@tanstack/react-query';
import { getRouteApi } from '@tanstack/react-router';
import { queries } from '../../../api/reporting.ts';
import { pageNames } from '../../../app/pages.ts';
import { TextLink } from '../../../parts/links.tsx';
import { PageTitle } from '../../../parts/page-title.tsx';
import { SavedViews } from '../../../parts/saved-views.tsx';
import { Empty, Failed, Loading } from '../../../parts/state.tsx';
import { useWords } from '../../../words/lang.tsx';
import { clockStateNames } from '../../../words/ticket.ts';
import { words } from '../../../words/words.ts';
import { TicketFilters } from '../filters.tsx';
import { clockMs, useLiveTickets } from '../live.ts';
import { NewTicketButton } from '../new-button.tsx';
import { TicketTable } from '../table.tsx';
import type { TicketsSearch } from './search.ts';

const said = words({
  which: ['显示哪些工单', 'Which tickets are shown'],
  open: ['未关闭', 'Open'],
  closed: ['已关闭', 'Closed'],
  sla: ['时限状态', 'Promise'],
  none: ['没有符合条件的工单', 'No ticket fits'],
  how: ['请清除筛选，或新建工单。', 'Clear the filters, or open a ticket.'],
  total: [(n: number) => `共 ${n} 个`, (n: number) => `${n} in all`],
  next: ['下一页', 'Next page'],
});

const { useSearch, useNavigate } = getRouteApi('/tickets');

/** Both answers hold tickets alike; only one of them is asked. */
const useTickets = ({ closed, cursor, ...filter }: TicketsSearch) => {
  const open = useQuery({
    ...queries.tickets.due.queryOptions({ ...filter, limit: 500 }),
    enabled: !closed,
    refetchInterval: clockMs,
  });
  const past = useQuery({
    ...queries.tickets.list.queryOptions({
      ...filter,
      state: [...endedStates],
      ...(cursor === undefined ? {} : { cursor }),
    }),
    enabled: closed === true,
  });
  return closed
    ? { ...past, items: past.data?.items, nextCursor: past.data?.nextCursor, total: undefined }
    : { ...open, items: open.data?.items, nextCursor: undefined, total: open.data?.total };
};

export const TicketsPage = () => {
  const w = useWords(said);
  const names = useWords(pageNames);
  const states = useWords(clockStateNames);
  const search = useSearch();
  const navigate = useNavigate();
  useLiveTickets();
  const { items, error, refetch, nextCursor, total } = useTickets(search);
  const { cursor: _, closed, sla, ...filter } = search;
  const kept = { ...(closed ? { closed } : {}), ...(sla ? { sla } : {}) };
  return (
    <Stack>
      <PageTitle
        title={names.tickets}
        actions={
          <>
            <SavedViews />
            <NewTicketButton />
          </>
        }
      >
        <SegmentedControl
          size="xs"
          aria-label={w.which}
          value={closed ? 'closed' : 'open'}
          onChange={(value) =>
            void navigate({ search: value === 'closed' ? { ...filter, closed: true } : { ...filter } })
          }
          data={[
            { value: 'open', label: w.open },
            { value: 'closed', label: w.closed },
          ]}
        />
        {total === undefined ? null : (
          <Text size="sm" c="dimmed">
            {w.total(total)}
          </Text>
        )}
      </PageTitle>
      <Group gap="xs">
        <TicketFilters
          filter={filter}
          onChange={(next) => void navigate({ search: { ...next, ...kept }, replace: true })}
        />
        <Select
          size="xs"
          w={150}
          aria-label={w.sla}
          placeholder={w.sla}
          clearable
          value={sla ?? null}
          data={clockStates.map((state) => ({ value: state, label: states[state] }))}
          onChange={(value) => {
            const chosen = clockStates.find((state) => state === value);
            const { sla: _before, ...rest } = kept;
            void navigate({
              search: { ...filter, ...rest, ...(chosen ? { sla: chosen } : {}) },
              replace: true,
            });
          }}
        />
      </Group>
      {error ? <Failed error={error} retry={() => void refetch()} /> : null}
      {!items && !error ? <Loading /> : null}
      {items?.length === 0 ? <Empty title={w.none}>{w.how}</Empty> : null}
      {items && items.length > 0 ? <TicketTable tickets={items} /> : null}
      {nextCursor === undefined ? null : (
        <TextLink to="/tickets" search={{ ...search, cursor: nextCursor }} size="sm">
          {w.next}
        </TextLink>
      )}
    </Stack>
  );
};
