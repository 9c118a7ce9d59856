/** The user's open tickets by time to breach. Customers' users see their company's. */

import { useQuery } from '@tanstack/react-query';
import { useMe } from '../../api/me.ts';
import { queries } from '../../api/reporting.ts';
import { useT } from '../../i18n/hooks.ts';
import { Empty, Failed, Loading } from '../../parts/state.tsx';
import { clockMs, TicketTable, useLiveTickets } from '../ticket/index.ts';

export const DueNext = () => {
  const t = useT();
  const { id, customer } = useMe();
  useLiveTickets();
  const mine = customer === undefined ? { assignee: id } : {};
  const { data, error, refetch } = useQuery({
    ...queries.tickets.due.queryOptions(mine),
    refetchInterval: clockMs,
  });
  if (error) return <Failed error={error} retry={() => void refetch()} />;
  if (!data) return <Loading />;
  if (data.items.length === 0) return <Empty title={t('work.empty')}>{t('work.emptyHint')}</Empty>;
  return <TicketTable tickets={data.items} without={['assignee', 'opened', 'updated']} />;
};
