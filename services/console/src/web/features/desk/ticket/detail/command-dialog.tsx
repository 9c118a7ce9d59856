/** The form of a command that has fields. */

import { Text } from '@mantine/core';
import { unresolvedStates } from '@perennial/domain/desk/ticket/rules';
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { problemOf } from '../../../../api/client.ts';
import { useMe } from '../../../../api/me.ts';
import { queries } from '../../../../api/reporting.ts';
import { useClockName, useT } from '../../../../i18n/hooks.ts';
import { Dialog } from '../../../../parts/dialog.tsx';
import type { Field, Form, Values } from '../../../../parts/form/fields.ts';
import { FieldsForm } from '../../../../parts/form/form.tsx';
import { Truncated } from '../../../../parts/paged-list.tsx';
import { useIncidentForm } from '../incident-form.ts';
import { ActionForm } from '../plan/action-form.tsx';
import type { Step } from '../plan/query.ts';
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

/** Their reasons are internal, so they have a field of their own for what the customer should know. */
const withMessage: readonly FormCommand[] = ['hold', 'priority', 'retype', 'cancel'];

const stepsOf = (command: FormCommand, { start, ...body }: { start?: boolean }, seenSeq?: number): Step[] => {
  if (command === 'propose-fix') return [{ command: 'fix', body }];
  if (command !== 'respond') return [{ command, body }];
  return [{ command, body: { ...body, seenSeq } }, ...(start ? [{ command: 'start', body: {} }] : [])];
};

const CommandForm = ({ ticket, command, onClose, plan, onSent }: Props) => {
  const t = useT();
  const me = useMe();
  const clockName = useClockName();
  const { mutateAsync } = useTicketCommand(ticket.no);
  const incident = useIncidentForm(command === 'major-incident', ticket.majorIncident);
  const { data: unresolved } = useQuery({
    ...queries.tickets.due.queryOptions({
      customer: ticket.customer,
      state: [...unresolvedStates],
      limit: 500,
    }),
    enabled: command === 'merge',
  });
  const [seenSeq, setSeenSeq] = useState<number | undefined>(ticket.seq);
  const siblings = (unresolved?.items ?? []).filter(({ no }) => no !== ticket.no);
  const common = {
    intro:
      command === 'merge' || command === 'major-incident' ? (
        <>
          <Text size="sm" c="dimmed">
            {t(`ticketIntro.${command}`)}
          </Text>
          {command === 'merge' ? <Truncated list={unresolved} /> : null}
        </>
      ) : null,
    button: t(`ticketCommand.${command}`),
    // Forms can be opened for several tickets on one page, and for another text each time.
    draftName: `${ticket.no} ${plan ?? ''}`,
    onDone: () => {
      onSent?.();
      onClose();
    },
    onBack: onClose,
  };
  // The incident may not exist yet, so there is nothing to plan.
  if (command === 'major-incident')
    return (
      <FieldsForm
        {...common}
        form={incident.form}
        send={async (body, key) => mutateAsync({ command, body: await incident.resolve(body), key })}
      />
    );

  const form: Form = formsFor(t, { ticket, me: me.name, plan, clockName, siblings })[command];
  if (!me.can('command:updates'))
    return <FieldsForm {...common} form={form} send={(body, key) => mutateAsync({ command, body, key })} />;

  const hasMessage = withMessage.includes(command);
  // A new ticket can wait only once its customer has heard from us.
  const optional = ticket.offer?.commands.includes(command) === true;
  const message: Field = { kind: 'text', name: 'text', label: t('ticketForm.toCustomer'), optional };
  const bodyOf = (values: Values): Step[] => [
    ...(hasMessage && values.text?.trim() ? [{ command: 'reply', body: { text: values.text } }] : []),
    ...stepsOf(command, form.bodyOf(values), seenSeq),
  ];
  return (
    <ActionForm
      {...common}
      ticket={ticket}
      command={command}
      form={{ fields: hasMessage ? [...form.fields, message] : form.fields, bodyOf }}
      // The user has been warned, and may send it again.
      onRefused={(error) => problemOf(error)?.code === 'ticket.writtenMeanwhile' && setSeenSeq(undefined)}
    />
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
        <div key={command} ref={markFirstField}>
          <CommandForm command={command} {...props} />
        </div>
      ) : null}
    </Dialog>
  );
};
