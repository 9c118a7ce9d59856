import { Button, Group, Text } from '@mantine/core';
import { useState } from 'react';
import { useT } from '../../../../i18n/hooks.ts';
import { textIn } from '../conversation/step.tsx';
import { CommandDialog } from '../detail/command-dialog.tsx';
import type { TicketDetail, TimelineEvent } from '../queries.ts';

type Props = { ticket: TicketDetail; events: readonly TimelineEvent[]; text: string; onSent: () => void };

/** While the first response is owed, offers the draft or the last reply as its plan. */
export const ResponseOffer = ({ ticket, events, text, onSent }: Props) => {
  const t = useT();
  const [isOpen, setOpen] = useState(false);
  const last = events.findLast(({ kind }) => kind === 'update-posted');
  const plan = text.trim() || (last && textIn(last, 'text'));
  const isOwed =
    ticket.next.includes('respond') &&
    ticket.clocks.some(({ goal, stoppedAt }) => goal === 'response' && !stoppedAt);
  // An answer to a question stops that clock itself.
  const isOffered = isOwed && plan && (last || !ticket.next.includes('answer'));
  return (
    <>
      {isOffered ? (
        <Group gap="4px 8px" px={4}>
          <Text size="xs" c="dimmed" flex="1 1 220px">
            {t('composer.responseOwed')}
          </Text>
          <Button size="compact-xs" h={26} variant="light" onClick={() => setOpen(true)}>
            {t(text.trim() ? 'composer.useDraft' : 'composer.useLast')}
          </Button>
        </Group>
      ) : null}
      <CommandDialog
        ticket={ticket}
        command={isOpen ? 'respond' : undefined}
        plan={plan}
        onSent={onSent}
        onClose={() => setOpen(false)}
      />
    </>
  );
};
