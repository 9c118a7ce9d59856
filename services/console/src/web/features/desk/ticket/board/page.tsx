/** The live board: open tickets by state, sorted by time to breach. */

import { Badge, Box, Chip, Group, Stack } from '@mantine/core';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { getRouteApi } from '@tanstack/react-router';
import { applyChange } from '../../../../api/apply-change.ts';
import { useMe } from '../../../../api/me.ts';
import { queries } from '../../../../api/reporting.ts';
import { useT } from '../../../../i18n/hooks.ts';
import { ButtonLink } from '../../../../parts/links.tsx';
import { PageTitle } from '../../../../parts/page-title.tsx';
import { SavedViews } from '../../../../parts/saved-views.tsx';
import { Empty, Failed, Loading } from '../../../../parts/state.tsx';
import { TicketFilters } from '../filters.tsx';
import { clockMs, useTicketChanges } from '../live.ts';
import { NewTicketButton } from '../new-button.tsx';
import { BoardLane } from './lane.tsx';
import { lanesOf } from './lanes.ts';
import { withCard } from './with-card.ts';

const { useSearch, useNavigate } = getRouteApi('/');

export const BoardPage = () => {
  const t = useT();
  const { lanes, wall, ...filter } = useSearch();
  const navigate = useNavigate();
  const { customer } = useMe();
  const board = queries.tickets.board.queryOptions({ ...filter, perColumn: 100 });
  const { data, error, refetch } = useQuery({ ...board, refetchInterval: clockMs });
  const client = useQueryClient();
  const { live } = useTicketChanges(board.queryKey, (ticket) => {
    void applyChange(client, board.queryKey, (before) => ({
      ...before,
      columns: withCard(before.columns, ticket, filter),
    }));
  });
  const kept = { ...(lanes ? { lanes } : {}), ...(wall ? { wall } : {}) };
  return (
    <Stack>
      <PageTitle
        title={t('page.board')}
        actions={
          wall ? (
            <ButtonLink
              to="/"
              search={{ ...filter, ...(lanes ? { lanes } : {}) }}
              size="xs"
              variant="default"
            >
              {t('board.exitWallboard')}
            </ButtonLink>
          ) : (
            <>
              <SavedViews />
              <ButtonLink to="/" search={{ ...filter, ...kept, wall: true }} size="xs" variant="default">
                {t('board.wallboard')}
              </ButtonLink>
              <NewTicketButton />
            </>
          )
        }
      >
        <Badge variant="dot" color={live ? 'teal' : 'orange'} tt="none" role="status">
          {live ? t('board.live') : t('board.reconnecting')}
        </Badge>
      </PageTitle>
      {wall ? null : (
        <Group gap="xs">
          <TicketFilters
            filter={filter}
            onChange={(next) => void navigate({ search: { ...next, ...kept }, replace: true })}
          />
          {customer === undefined ? (
            <Chip
              size="xs"
              variant="outline"
              checked={lanes === 'customer'}
              onChange={(by) =>
                void navigate({ search: by ? { ...filter, lanes: 'customer' } : filter, replace: true })
              }
            >
              {t('board.byCustomer')}
            </Chip>
          ) : null}
        </Group>
      )}
      {error ? <Failed error={error} retry={() => void refetch()} /> : null}
      {!data && !error ? <Loading /> : null}
      {data?.columns.every(({ total }) => total === 0) ? (
        <Empty title={t('common.noOpenTickets')}>{t('board.emptyHint')}</Empty>
      ) : (
        <Box style={{ overflowX: 'auto' }}>
          <Stack gap="lg">
            {lanesOf(data?.columns ?? [], lanes).map((lane) => (
              <BoardLane key={lane.customer ?? ''} lane={lane} />
            ))}
          </Stack>
        </Box>
      )}
    </Stack>
  );
};
