/** The commands that the user can give the ticket now. */

import { Button, Group } from '@mantine/core';
import type { TicketStateName } from '@perennial/domain/ticket/rules';
import { useMemo, useState } from 'react';
import { useT } from '../../../i18n/hooks.ts';
import { Dialog } from '../../../parts/dialog.tsx';
import { FieldsForm } from '../../../parts/form/form.tsx';
import { type TicketDetail, useTicketCommand } from '../queries.ts';
import { formsFor, type FormCommand as PostedCommand } from './forms.ts';

/** The first available of these is the primary button. */
const onward: Record<TicketStateName, readonly PostedCommand[]> = {
  'new': ['acknowledge', 'triage'],
  'triaged': ['acknowledge', 'respond'],
  'responded': ['start'],
  'in-progress': ['propose-fix'],
  'waiting': ['resume', 'messages'],
  'approving': ['approve'],
  'verifying': ['rollback', 'verify'],
  'resolved': ['mark-read', 'accept', 'close'],
  'closed': ['reopen'],
  'cancelled': [],
};

export const Actions = ({ ticket }: { ticket: TicketDetail }) => {
  const t = useT();
  const forms = useMemo(() => formsFor(t, ticket.type === 'request'), [t, ticket.type]);
  const [open, setOpen] = useState<PostedCommand>();
  // A message by staff is a public update, which has its own button.
  const offered = ticket.next.filter((command) => command !== 'messages' || !ticket.next.includes('updates'));
  const possible = (Object.keys(forms) as PostedCommand[]).filter((command) => offered.includes(command));
  const [first] = onward[ticket.state].filter((command) => possible.includes(command));
  const close = (): void => setOpen(undefined);
  const { mutateAsync } = useTicketCommand(ticket.no);
  return (
    <>
      <Group gap="xs">
        {possible
          .toSorted((a, b) => Number(b === first) - Number(a === first))
          .map((command) => (
            <Button
              key={command}
              size="xs"
              variant={command === first ? 'filled' : 'default'}
              onClick={() => setOpen(command)}
            >
              {t(`ticketCommand.${command}`)}
            </Button>
          ))}
      </Group>
      <Dialog
        opened={open !== undefined}
        onClose={close}
        title={open && t(`ticketCommand.${open}`)}
        size="lg"
      >
        {open === undefined ? null : (
          <FieldsForm
            key={open}
            form={forms[open]}
            button={t(`ticketCommand.${open}`)}
            send={(body, key) => mutateAsync({ command: open, body, key })}
            onDone={close}
            onBack={close}
          />
        )}
      </Dialog>
    </>
  );
};
