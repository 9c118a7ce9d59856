/** The form of a command that has fields. */

import { Text } from '@mantine/core';
import { unresolvedStates } from '@perennial/domain/ticket/rules';
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { problemOf } from '../../../api/client.ts';
import { useMe } from '../../../api/me.ts';
import { queries } from '../../../api/reporting.ts';
import { useClockName, useT } from '../../../i18n/hooks.ts';
import { Dialog } from '../../../parts/dialog.tsx';
import { FieldsForm } from '../../../parts/form/form.tsx';
import { contractQuery } from '../../contract/index.ts';
import { useIncidentForm } from '../incident-form.ts';
import { type TicketDetail, useTicketCommand } from '../queries.ts';
import { CorrectionForm, RefileForm } from './corrections.tsx';
import { type FormCommand, formsFor } from './forms.ts';

export type DialogCommand = FormCommand | 'major-incident' | 'correct' | 'refile';

type Props = {
  ticket: TicketDetail;
  command: FormCommand | 'major-incident';
  onClose: () => void;
  /** The text with which the first response starts. */
  plan?: string | undefined;
  onSent?: () => void;
};

/** The dialog focuses the element with this attribute, so that typing can begin at once. */
const markFirstField = (element: HTMLElement | null): void => {
  const first = element?.querySelector('textarea, input');
  if (first?.matches('textarea, [type=text]:not([role=combobox])')) first.setAttribute('data-autofocus', '');
};

const CommandForm = ({ ticket, command, onClose, plan, onSent }: Props) => {
  const t = useT();
  const me = useMe();
  const clockName = useClockName();
  const { mutateAsync } = useTicketCommand(ticket.no);
  const incident = useIncidentForm(command === 'major-incident', ticket.majorIncident);
  const { data: siblings } = useQuery({
    ...queries.tickets.due.queryOptions({
      customer: ticket.customer,
      state: [...unresolvedStates],
      limit: 500,
    }),
    enabled: command === 'merge',
  });
  const { data: contract } = useQuery({
    ...contractQuery(ticket.contract.id),
    enabled: command === 'triage' || command === 'priority',
  });
  const [seenSeq, setSeenSeq] = useState<number | undefined>(ticket.seq);
  const forms = formsFor(t, {
    ticket,
    hasP4: contract?.levels.P4 !== undefined,
    me: me.name,
    plan,
    clockName,
    siblings: (siblings?.items ?? []).filter(({ no }) => no !== ticket.no),
  });
  const respond = async ({ start, ...body }: { start?: boolean }, key: string): Promise<void> => {
    await mutateAsync({ command: 'respond', body: { ...body, seenSeq }, key }).catch((error: unknown) => {
      // The user has been warned, and may send it again.
      if (problemOf(error)?.code === 'ticket.writtenMeanwhile') setSeenSeq(undefined);
      throw error;
    });
    if (start) await mutateAsync({ command: 'start', body: {}, key });
  };
  const send = async (body: object, key: string): Promise<unknown> => {
    if (command === 'respond') return respond(body, key);
    return mutateAsync({
      command,
      body: command === 'major-incident' ? await incident.resolve(body) : body,
      key,
    });
  };
  return (
    <div ref={markFirstField}>
      <FieldsForm
        form={command === 'major-incident' ? incident.form : forms[command]}
        intro={
          command === 'merge' || command === 'major-incident' ? (
            <Text size="sm" c="dimmed">
              {t(`ticketIntro.${command}`)}
            </Text>
          ) : null
        }
        button={t(`ticketCommand.${command}`)}
        send={send}
        // Forms can be opened for several tickets on one page, and for another text each time.
        draftName={`${ticket.no} ${plan ?? ''}`}
        onDone={() => {
          onSent?.();
          onClose();
        }}
        onBack={onClose}
      />
    </div>
  );
};

export const CommandDialog = ({
  command,
  ...props
}: Omit<Props, 'command'> & { command: DialogCommand | undefined }) => {
  const t = useT();
  return (
    <Dialog
      opened={command !== undefined}
      onClose={props.onClose}
      title={command && t(`ticketCommand.${command}`)}
      size="lg"
      closeOnClickOutside={false}
    >
      {command === 'correct' ? <CorrectionForm {...props} /> : null}
      {command === 'refile' ? <RefileForm {...props} /> : null}
      {command && command !== 'correct' && command !== 'refile' ? (
        <CommandForm key={command} command={command} {...props} />
      ) : null}
    </Dialog>
  );
};
