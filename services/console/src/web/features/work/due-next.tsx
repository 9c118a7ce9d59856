/** The reader's own open tickets by time to breach; of a customer's people, their company's. */
import { useQuery } from '@tanstack/react-query';
import { queries } from '../../api/reporting.ts';
import { Empty, Failed, Loading } from '../../parts/state.tsx';
import { useWords } from '../../words/lang.tsx';
import { words } from '../../words/words.ts';
import { useMe } from '../identity/me.ts';
import { clockMs, useLiveTickets } from '../ticket/live.ts';
import { TicketTable } from '../ticket/table.tsx';

const said = words({
  none: ['没有指派给您的工单', 'No ticket is assigned to you'],
  look: ['在服务看板上可以接手新工单。', 'Take one on from the service board.'],
});

export const DueNext = () => {
  const w = useWords(said);
  const { id, customer } = useMe();
  useLiveTickets();
  const mine = customer === undefined ? { assignee: id } : {};
  const { data, error, refetch } = useQuery({
    ...queries.tickets.due.queryOptions(mine),
    refetchInterval: clockMs,
  });
  if (error) return <Failed error={error} retry={() => void refetch()} />;
  if (!data) return <Loading />;
  if (data.items.length === 0) return <Empty title={w.none}>{w.look}</Empty>;
  return <TicketTable tickets={data.items} without={['assignee', 'module']} />;
};
