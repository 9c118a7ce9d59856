import { Flex, Stack } from '@mantine/core';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { readAgain } from '../../../../api/refetch.ts';
import { Dialog } from '../../../../parts/dialog.tsx';
import { Failed, Loading } from '../../../../parts/state.tsx';
import { Composer } from '../composer/composer.tsx';
import { Conversation } from '../conversation/conversation.tsx';
import { Actions } from '../detail/actions.tsx';
import { Waits } from '../detail/pending.tsx';
import { useTicketChanges } from '../live.ts';
import { ticketQuery, timelineQuery } from '../queries.ts';

const Content = ({ no }: { no: string }) => {
  const client = useQueryClient();
  const { data: ticket, error } = useQuery({ ...ticketQuery(no), staleTime: 0 });
  const { data: events } = useQuery({ ...timelineQuery(no), staleTime: 0 });
  useTicketChanges(['ticket', no], (changed) => {
    if (changed.no === no) void readAgain(client, ['ticket', no]);
  });
  if (!ticket) return error ? <Failed error={error} /> : <Loading />;
  return (
    <Stack gap="sm">
      <Actions ticket={ticket} />
      <Waits ticket={ticket} />
      {/* Reversed, so that it opens at the last message. */}
      <Flex direction="column-reverse" mah="40dvh" tabIndex={0} style={{ overflowY: 'auto' }}>
        <Conversation ticket={ticket} />
      </Flex>
      {events ? <Composer ticket={ticket} events={events} /> : null}
    </Stack>
  );
};

export const TicketDialog = ({ no, title, onClose }: { no: string; title: string; onClose: () => void }) => (
  <Dialog opened size="xl" title={`${no} ${title}`} onClose={onClose}>
    <Content no={no} />
  </Dialog>
);
