/** The list of people. */

import { Group, NativeSelect, Stack, Text } from '@mantine/core';
import type { PersonOverview } from '@perennial/client/client';
import { listText } from '@perennial/messages/format/name';
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { useMe } from '../../../api/me.ts';
import { FilteredTable } from '../../../parts/filtered-table.tsx';
import { choicesOf } from '../../../parts/form/choices.ts';
import { TextLink } from '../../../parts/links.tsx';
import { Transfer, useRegisterContext } from '../../customers/register/index.ts';
import { AddPerson } from './add.tsx';
import { ErasureOverview } from './erasure/overview.tsx';
import { RequestErasure } from './erasure/request.tsx';
import { peopleQuery } from './queries.ts';
import { StatusBadge } from './status.tsx';

const views = ['all', 'staff', 'customer', 'deactivated'] as const;

const isIn = (view: string, { customer, status }: PersonOverview): boolean =>
  view === 'all' ||
  view === (status === 'deactivated' ? status : customer === undefined ? 'staff' : 'customer');

const staffFirst = (a: PersonOverview, b: PersonOverview): number =>
  Number(a.customer !== undefined) - Number(b.customer !== undefined);

const PeopleTable = () => {
  const { t, s, nameOf, locale } = useRegisterContext();
  const { can, vendorName } = useMe();
  const [view, setView] = useState<string>('all');
  const { data, error, refetch } = useQuery(peopleQuery);
  const rolesOf = ({ roles }: PersonOverview): string =>
    listText([...new Set(roles.map(({ role }) => t(`role.${role}`)))], locale);
  const employerOf = ({ customer }: PersonOverview): string =>
    nameOf('customers', customer) ?? vendorName ?? s('person.view.staff');
  return (
    <FilteredTable
      query={{
        error,
        refetch,
        data: data && { items: data.items.filter((one) => isIn(view, one)).sort(staffFirst) },
      }}
      keyOf={({ id }) => id}
      textOf={(one) => [
        one.id,
        one.name,
        one.email,
        employerOf(one),
        rolesOf(one),
        s(`person.status.${one.status}`),
      ]}
      none={s('person.none')}
      filters={
        <NativeSelect
          size="xs"
          aria-label={s('person.view')}
          data={choicesOf(views, (one) => s(`person.view.${one}`))}
          value={view}
          onChange={({ currentTarget }) => setView(currentTarget.value)}
        />
      }
      actions={
        <Group gap="xs">
          {can('person.erase') ? <RequestErasure /> : null}
          {can('register.read') ? <Transfer register="people" /> : null}
          {can('register.write') ? (
            <>
              <AddPerson side="customer" />
              <AddPerson side="staff" variant="filled" />
            </>
          ) : null}
        </Group>
      }
      columns={[
        [
          s('person.name'),
          ({ id, name, email }) => (
            <>
              <TextLink to="/admin" search={{ tab: 'people', person: id }} size="sm" fw={500} data-row>
                {name}
              </TextLink>
              <Text size="xs" c="dimmed">
                {email ?? id}
              </Text>
            </>
          ),
        ],
        [s('person.company'), employerOf],
        [s('person.roles'), rolesOf],
        [t('common.state'), ({ status }) => <StatusBadge status={status} />],
      ]}
    />
  );
};

export const People = () => {
  const { can } = useMe();
  return (
    <Stack>
      {can('person.erase') ? <ErasureOverview /> : null}
      <PeopleTable />
    </Stack>
  );
};
