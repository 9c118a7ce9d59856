/** A customer's one list of people, with or without an account. */

import { Badge, Button, Group, Text, TextInput } from '@mantine/core';
import type { CustomerPerson } from '@perennial/client/client';
import { customerMessages } from '@perennial/features/customers/customer/messages';
import { useState } from 'react';
import { postDynamicForm, postForm } from '../../../api/client.ts';
import { personLabel, useCustomerPeople } from '../../../api/customer-people.ts';
import { useNameOf } from '../../../api/directory.ts';
import { useMe } from '../../../api/me.ts';
import { isReasonOptional } from '../../../api/optional-reasons.ts';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { bind, type Json, valueAt } from '../../../parts/form/bind.ts';
import { choicesOf } from '../../../parts/form/choices.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import type { FieldOf, NamedField } from '../../../parts/form/fields.ts';
import { Note } from '../../../parts/note.tsx';
import { Section } from '../../../parts/section.tsx';
import { Failed } from '../../../parts/state.tsx';
import { AddPerson, RequestErasure } from '../../platform/people/index.ts';

const quiet = { size: 'compact-xs', variant: 'subtle', mih: 24 };
const [optional, half] = [true, true] as const;
const pageSize = 15;

const usePersonFields = (person?: CustomerPerson): FieldOf<'/v1/customers/{id}/people'>[] => {
  const t = useT();
  const s = useMessages(customerMessages);
  const { confirmByMail = false } = useMe();
  return [
    { kind: 'line', name: 'name', label: s('person.name') },
    { kind: 'email', name: 'email', label: t('newTicket.email'), optional: ({ isOwner }) => !isOwner, half },
    { kind: 'line', name: 'phone', label: t('newTicket.phone'), optional, half },
    {
      kind: 'pick',
      name: 'subscribed',
      label: s('person.subscribed'),
      choices: choicesOf(['false', 'true'], (one) => s(`person.subscribed.${one}`)),
      codec: { read: String, write: (text) => text === 'true' },
      optional: person?.subscribed === undefined,
    },
    { kind: 'flag', name: 'isContact', label: s('person.isContact'), optional },
    { kind: 'flag', name: 'isOwner', label: s('person.isOwner'), optional, when: () => confirmByMail },
  ];
};

type RowProps = { customer: string; person: CustomerPerson };

const Actions = ({ customer, person }: RowProps) => {
  const t = useT();
  const s = useMessages(customerMessages);
  const { can } = useMe();
  const reason: NamedField<'reason'> = { kind: 'line', name: 'reason', label: t('common.reason') };
  const fields = [...usePersonFields(person), { ...reason, optional: isReasonOptional }];
  const params = { id: customer, person: person.id };
  const stored = { ...person, isOwner: person.roles.includes('customer-owner') };
  const changesIn = (edited: Json): Json =>
    Object.fromEntries(
      fields
        .filter(({ name }) => edited[name] !== valueAt(stored, name))
        .map(({ name }) => [name, edited[name] ?? null]),
    );
  const dialog = (action: 'edit' | 'remove') => {
    const title = s(`person.${action}One`, { name: person.name });
    return {
      ...quiet,
      title,
      'aria-label': title,
      label: s(`person.${action}`),
      draftName: person.id,
      changes: [],
    };
  };
  return (
    <Group gap={0} ml="auto">
      <DialogButton
        {...dialog('edit')}
        submit={s('person.save')}
        form={bind(fields, stored)}
        // Only the changed fields are sent, so a colleague's edit of another stays.
        send={(edited) =>
          postDynamicForm('/v1/customers/{id}/people/{person}', {
            params,
            body: changesIn(edited),
            ifMatch: undefined,
          })
        }
      />
      {can('person.erase') ? <RequestErasure contact={person} /> : null}
      {!person.isUser || can('person.manage') ? (
        <DialogButton
          {...dialog('remove')}
          intro={s('person.removeAbout')}
          form={bind([reason], undefined)}
          send={(body) => postForm('/v1/customers/{id}/people/{person}/remove', { params, body })}
        />
      ) : null}
    </Group>
  );
};

const Row = ({ customer, person }: RowProps) => {
  const t = useT();
  const s = useMessages(customerMessages);
  const [nameOf, { can }] = [useNameOf(), useMe()];
  const { name, email, phone, roles, isUser, sites } = person;
  const badge = roles.includes('customer-owner') ? t('role.customer-owner') : isUser && s('person.user');
  return (
    <div>
      <Group gap="xs">
        <Text size="sm" fw={500} translate="no">
          {name}
        </Text>
        {badge ? (
          <Badge size="sm" variant="default">
            {badge}
          </Badge>
        ) : null}
        {can('register.write') ? <Actions customer={customer} person={person} /> : null}
      </Group>
      <Text size="xs" c="dimmed" translate="no" style={{ overflowWrap: 'anywhere' }}>
        {[phone, email, ...sites.map((id) => nameOf('sites', id))].filter(Boolean).join(' · ')}
      </Text>
    </div>
  );
};

export const People = ({ customer }: { customer: string }) => {
  const s = useMessages(customerMessages);
  const fields = usePersonFields();
  const { data: people, error } = useCustomerPeople(customer);
  const [search, setSearch] = useState('');
  const [limit, setLimit] = useState(pageSize);
  const found =
    people?.filter((one) => personLabel(one).toLowerCase().includes(search.trim().toLowerCase())) ?? [];
  const actions = useMe().can('register.write') && (
    <Group gap={0}>
      <DialogButton
        {...quiet}
        label={s('person.add')}
        intro={s('person.addAbout')}
        form={bind(fields, undefined)}
        send={(body) => postForm('/v1/customers/{id}/people', { params: { id: customer }, body })}
        changes={[]}
      />
      <AddPerson {...quiet} side="customer" label={s('addUser')} />
    </Group>
  );
  return (
    <Section title={s('contacts')} actions={actions}>
      {error ? <Failed error={error} /> : null}
      {people?.length === 0 ? <Note>{s('none')}</Note> : null}
      {search !== '' || found.length > pageSize ? (
        <TextInput
          size="xs"
          aria-label={s('person.find')}
          placeholder={s('person.find')}
          value={search}
          onChange={({ currentTarget }) => setSearch(currentTarget.value)}
        />
      ) : null}
      {found.slice(0, limit).map((person) => (
        <Row key={person.id} customer={customer} person={person} />
      ))}
      {found.length > limit ? (
        <Button {...quiet} onClick={() => setLimit(limit + pageSize)}>
          {s('more')}
        </Button>
      ) : null}
    </Section>
  );
};
