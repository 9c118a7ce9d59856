/** The forms that correct a ticket's details, and that open it again for another customer. */

import { Text } from '@mantine/core';
import { attachmentsOf, isCopyable } from '@perennial/domain/desk/ticket/message/rules';
import { impacts, ticketChannels, urgencies } from '@perennial/domain/desk/ticket/rules';
import { oneLine } from '@perennial/domain/text/rules';
import { contextMessages } from '@perennial/messages/desk/ticket-context';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import { useState } from 'react';
import { postForm } from '../../../../api/client.ts';
import { useDirectory, useNameOf } from '../../../../api/directory.ts';
import { instantOf } from '../../../../api/user-time.ts';
import { type Translate, useMessages, useT } from '../../../../i18n/hooks.ts';
import { choicesOf } from '../../../../parts/form/choices.ts';
import { type Field, given, initialValues, type Values } from '../../../../parts/form/fields.ts';
import { FieldsForm } from '../../../../parts/form/form.tsx';
import { Failed, Loading } from '../../../../parts/state.tsx';
import { callerField, requesterKeys } from '../caller-picker.tsx';
import { ActionForm } from '../plan/action-form.tsx';
import { type TicketDetail, type TimelineEvent, timelineQuery } from '../queries.ts';
import { accepted, knownValue } from './form-context.ts';

type Props = { ticket: TicketDetail; onClose: () => void };

const [optional, half] = [true, true] as const;

const requesterFields = (t: Translate, requester: TicketDetail['requester'], customer?: string): Field[] => [
  callerField(customer),
  { kind: 'line', name: 'name', label: t('common.requester'), initially: requester.name },
  { kind: 'email', name: 'email', label: t('newTicket.email'), initially: requester.email, optional, half },
  { kind: 'line', name: 'phone', label: t('newTicket.phone'), initially: requester.phone, optional, half },
];

export const CorrectionForm = ({ ticket: current, onClose }: Props) => {
  const t = useT();
  const s = useMessages(contextMessages);
  // As it was when the form opened. Only what the user changes is sent, so a colleague's correction stays.
  const [ticket] = useState(current);

  const sites = useDirectory().sites.filter(({ customer }) => customer === ticket.customer);
  const sourced = (name: 'site' | 'module' | 'impact') => ({
    name,
    label: s(`field.${name}`),
    half,
    when: () => accepted(ticket, 'correct').includes(name),
    ...knownValue(ticket, name),
  });
  const plain = (name: 'title' | 'description' | 'urgency' | 'channel') => ({
    name,
    label: s(`field.${name}`),
    initially: ticket[name],
  });
  const fields: Field[] = [
    { kind: 'line', ...plain('title') },
    { kind: 'text', ...plain('description') },
    { kind: 'pick', ...sourced('site'), choices: sites.map(({ id, name }) => ({ value: id, label: name })) },
    { kind: 'entry', of: 'modules', ...sourced('module') },
    { kind: 'pick', ...sourced('impact'), choices: choicesOf(impacts, (one) => t(`impact.${one}`)) },
    { kind: 'pick', ...plain('urgency'), half, choices: choicesOf(urgencies, (one) => t(`urgency.${one}`)) },
    {
      kind: 'line',
      name: 'dataScope',
      label: s('field.dataScope'),
      initially: ticket.context.dataScope,
      optional,
      half,
    },
    {
      kind: 'pick',
      ...plain('channel'),
      half,
      choices: choicesOf(ticketChannels, (one) => t(`channel.${one}`)),
    },
    ...requesterFields(t, ticket.requester, ticket.customer),
    { kind: 'line', name: 'reason', label: t('common.reason'), optional },
  ];
  const bodyOf = (values: Values): object => {
    const initial = initialValues(fields);
    const changed = Object.entries(values).filter(([name, value]) => value !== initial[name]);
    return Object.fromEntries(
      changed.map(([name, value]) =>
        requesterKeys.some((key) => key === name)
          ? ['requester', given(values, ...requesterKeys)]
          : [name, value],
      ),
    );
  };
  return (
    <ActionForm
      ticket={ticket}
      command="correct"
      form={{ fields, bodyOf: (values) => [{ command: 'correct', body: bodyOf(values) }] }}
      button={t('ticketCommand.correct')}
      onDone={onClose}
      onBack={onClose}
    />
  );
};

export const RefileForm = ({ ticket, onClose }: Props) => {
  const t = useT();
  const s = useMessages(contextMessages);
  const nameOf = useNameOf();
  const navigate = useNavigate();
  const client = useQueryClient();
  const { sites } = useDirectory();
  const { no } = ticket;
  const { data: events, error } = useQuery(timelineQuery(no));
  if (!events) return error ? <Failed error={error} /> : <Loading />;
  const messages = events.filter(isCopyable);
  const checkboxOf = (event: TimelineEvent): Field => {
    const { seq, kind, data } = event;
    const isFirst = kind === 'opened';
    const text = isFirst ? ticket.description : String(data.text ?? data.plan ?? data.summary);
    const files = (isFirst ? (ticket.files ?? []) : attachmentsOf(event)).map(({ name }) => name);
    return {
      kind: 'flag',
      name: `message${seq}`,
      label: isFirst ? s('field.description') : t(`ticketEvent.${kind}`),
      hint: [oneLine(text, 300), ...files].join(' · '),
      initially: isFirst || kind === 'resolved' ? 'true' : '',
      optional,
    };
  };
  const fields: Field[] = [
    {
      kind: 'pick',
      name: 'site',
      label: s('refile.site'),
      choices: sites.map(({ id, name, customer }) => ({
        value: id,
        label: `${nameOf('customers', customer)} · ${name}`,
      })),
    },
    { kind: 'line', name: 'title', label: t('common.title'), initially: ticket.title },
    {
      kind: 'radios',
      name: 'reader',
      label: s('refile.reader'),
      choices: [
        { value: 'same', label: s('refile.same', { requester: Object.values(ticket.requester).join(' ') }) },
        { value: 'another', label: s('refile.another') },
      ],
    },
    ...requesterFields(t, { name: '' }).map(
      (field): Field => ({ ...field, when: ({ reader }) => reader === 'another' }),
    ),
    {
      kind: 'instant',
      name: 'reportedAt',
      label: t('newTicket.reportedAt'),
      hint: s('refile.reportedAt'),
      optional,
    },
    { kind: 'heading', name: 'messages', label: s('refile.messages'), hint: s('refile.messagesHint') },
    ...messages.map(checkboxOf),
  ];
  const bodyOf = (values: Values) => ({
    ...given(values, 'site', 'title'),
    requester: values.reader === 'same' ? ticket.requester : given(values, ...requesterKeys),
    ...(values.reportedAt && { reportedAt: instantOf(values.reportedAt) }),
    messages: messages.map(({ seq }) => seq).filter((seq) => values[`message${seq}`]),
  });
  return (
    <FieldsForm
      form={{ fields, bodyOf }}
      intro={
        <Text size="sm" c="dimmed">
          {s('refile.intro')}
        </Text>
      }
      button={t('ticketCommand.refile')}
      send={(body) => postForm('/v1/tickets/{no}/refile', { params: { no }, body })}
      onDone={(opened) => {
        void client.invalidateQueries({ queryKey: ['ticket'] });
        void navigate({ to: '/tickets/$no', params: { no: opened.no } });
      }}
      onBack={onClose}
    />
  );
};
