/** Turns a message or a call into a ticket, or adds it to one. */

import type { InboundMessage, Sender } from '@perennial/client/client';
import { isPublicMailDomain } from '@perennial/domain/desk/inbound/mail-domain';
import { impacts, urgencies } from '@perennial/domain/desk/ticket/rules';
import { inboundMessages } from '@perennial/messages/desk/inbound';
import { useQueryClient } from '@tanstack/react-query';
import { useDirectory, useEntries } from '../../../api/directory.ts';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { choicesOf } from '../../../parts/form/choices.ts';
import { type Field, given, shownOf, type Values } from '../../../parts/form/fields.ts';
import { FieldsForm } from '../../../parts/form/form.tsx';
import { inboundKey } from './queries.ts';

type Props = {
  channel: InboundMessage['channel'];
  /** Who it is from, as far as that is known. */
  sender: Partial<Sender> | undefined;
  /** Whether there is an address that could be linked to the customer. */
  isNewAddress: boolean;
  /** Of a verified mail's sender. */
  domain?: string | undefined;
  ticket?: string | undefined;
  /** A forwarded text, from which the agent can remove what the colleague added. */
  publicText?: string | undefined;
  /** The tickets to choose from. Without them, the agent types a number. */
  tickets?: readonly { no: string; title: string }[] | undefined;
  send: (body: object) => Promise<InboundMessage>;
  onDone: (message: InboundMessage) => void;
};

const half = true;
const optional = true;

export const AdoptForm = ({
  channel,
  sender,
  isNewAddress,
  domain,
  ticket,
  publicText,
  tickets = [],
  send,
  onDone,
}: Props) => {
  const t = useT();
  const s = useMessages(inboundMessages);
  const client = useQueryClient();
  const { sites } = useDirectory();
  const customers = useEntries('customers');
  const isCall = channel === 'phone';
  const isNew = ({ target }: Values): boolean => target === 'new';
  const siteFields = [...Map.groupBy(sites, (site) => site.customer)].map(
    ([customer, own]): Field => ({
      kind: 'pick',
      name: `site.${customer}`,
      label: t('common.site'),
      half,
      optional,
      choices: own.map(({ id, name }) => ({ value: id, label: name })),
      initially: own.length === 1 ? own[0]?.id : own.find(({ id }) => id === sender?.site)?.id,
      when: (values) => isNew(values) && values.customer === customer,
    }),
  );
  const fields: Field[] = [
    ...(isCall ? [{ kind: 'text', name: 'text', label: s('adopt.notes') } as const] : []),
    ...(publicText
      ? [{ kind: 'text', name: 'text', label: s('adopt.publicText'), initially: publicText } as const]
      : []),
    {
      kind: 'choice',
      name: 'target',
      label: s('adopt.target'),
      choices: choicesOf(['new', 'existing'], (one) => s(`adopt.${one}`)),
      initially: ticket ? 'existing' : 'new',
    },
    {
      ...(tickets.length > 0
        ? { kind: 'pick', choices: tickets.map(({ no, title }) => ({ value: no, label: `${no} ${title}` })) }
        : { kind: 'line', placeholder: 'T-1001' }),
      name: 'ticket',
      label: s('adopt.ticket'),
      half,
      initially: ticket,
      when: (values) => !isNew(values),
    },
    {
      kind: 'entry',
      of: 'customers',
      name: 'customer',
      label: t('common.customer'),
      half,
      when: isNew,
      initially: sender?.customer ?? (customers.length === 1 ? customers[0]?.id : undefined),
    },
    { kind: 'line', name: 'name', label: t('common.requester'), half, optional, initially: sender?.name },
    ...siteFields,
    {
      kind: 'entry',
      of: 'modules',
      name: 'module',
      label: t('common.module'),
      half,
      optional,
      when: (values) => isNew(values) && Boolean(values.customer),
    },
    {
      kind: 'pick',
      name: 'impact',
      label: t('ticket.impact'),
      choices: choicesOf(impacts, (one) => t(`impact.${one}`)),
      half,
      optional,
      when: isNew,
    },
    {
      kind: 'pick',
      name: 'urgency',
      label: t('ticket.urgency'),
      choices: choicesOf(urgencies, (one) => t(`urgency.${one}`)),
      half,
      optional,
      when: isNew,
    },
    {
      kind: 'email',
      name: 'email',
      label: s('adopt.email'),
      optional,
      when: (values) => isNew(values) && channel !== 'email' && !sender?.email,
    },
    {
      kind: 'flag',
      name: 'remember',
      label: s('adopt.remember'),
      hint: s('adopt.rememberHint'),
      initially: 'true',
      when: () => isNewAddress,
    },
    {
      kind: 'flag',
      name: 'rememberDomain',
      label: s('adopt.rememberDomain', { domain: domain ?? '' }),
      when: () => isNewAddress && domain !== undefined && !isPublicMailDomain(domain),
    },
  ];
  const bodyOf = (values: Values): object => {
    const shown = shownOf(fields, values).map(({ name }) => name);
    const {
      target: _,
      remember,
      rememberDomain,
      [`site.${values.customer}`]: site,
      ...body
    } = given(values, ...shown);
    const text = body.text === publicText ? undefined : body.text;
    return {
      ...body,
      text,
      site,
      remember: remember === 'true',
      ...(rememberDomain === 'true' && { rememberDomain: true }),
    };
  };
  return (
    <FieldsForm
      form={{ fields, bodyOf }}
      button={s(isCall ? 'adopt.log' : 'adopt.submit')}
      send={send}
      onDone={(message) => {
        void client.invalidateQueries({ queryKey: inboundKey });
        onDone(message);
      }}
    />
  );
};
