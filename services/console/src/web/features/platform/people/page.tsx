/** The page of one person. */
import { SimpleGrid, Stack } from '@mantine/core';
import { ApiError } from '@perennial/client/client';
import { useQuery } from '@tanstack/react-query';
import { useMe } from '../../../api/me.ts';
import { BackLink } from '../../../parts/back-link.tsx';
import { Facts } from '../../../parts/facts.tsx';
import { languages } from '../../../parts/form/choices.ts';
import { PageTitle } from '../../../parts/page-title.tsx';
import { Section } from '../../../parts/section.tsx';
import { Failed, Loading } from '../../../parts/state.tsx';
import {
  EditRow,
  fetchRow,
  personEditor,
  rowsQuery,
  useRegisterContext,
} from '../../customers/register/index.ts';
import { Account } from './account.tsx';
import { Activation, Duties } from './activation.tsx';
import { Erasure } from './erasure/section.tsx';
import { peopleQuery } from './queries.ts';
import { Roles, Training } from './roles.tsx';
import { StatusBadge } from './status.tsx';

export const PersonPage = ({ id }: { id: string }) => {
  const context = useRegisterContext();
  const { t, s, nameOf } = context;
  const me = useMe();
  const { data, error, refetch } = useQuery(peopleQuery);
  const enabled = me.can('register.read');
  const row = useQuery({
    queryKey: ['register', 'people', id],
    queryFn: () => fetchRow('people', id),
    enabled,
  }).data;
  const groups = useQuery({ ...rowsQuery('groups'), enabled }).data?.items ?? [];
  if (error) return <Failed error={error} retry={() => void refetch()} />;
  if (!data) return <Loading />;
  const back = (
    <BackLink to="/admin" search={{ tab: 'people' }}>
      {t('adminTab.people')}
    </BackLink>
  );
  const person = data.items.find((one) => one.id === id);
  // A contact or a requester is not in the list until their erasure is confirmed.
  if (!person)
    return me.can('person.erase') ? (
      <Stack>
        {back}
        <PageTitle own title={id} />
        <Erasure key={id} person={{ id }} />
      </Stack>
    ) : (
      <Failed error={new ApiError(404, undefined)} />
    );
  const { name, email, customer, status } = person;
  const own = groups.filter(({ lead, members }) => lead === id || members.includes(id));
  return (
    <Stack>
      {back}
      <PageTitle
        own
        title={name}
        actions={me.can('person.manage') && me.id !== id ? <Activation person={person} /> : undefined}
      >
        <StatusBadge status={status} />
      </PageTitle>
      {status === 'deactivated' ? <Duties id={id} /> : null}
      <SimpleGrid cols={{ base: 1, lg: 2 }} style={{ alignItems: 'start' }}>
        <Stack>
          <Section
            title={s('person.profile')}
            actions={
              row && me.can('register.write') ? (
                <EditRow editor={personEditor(context, customer === undefined)} row={row} name={name} />
              ) : null
            }
          >
            <Facts
              rows={[
                [t('common.id'), <code key="id">{id}</code>],
                [t('common.email'), email],
                [s('field.phone'), row?.contacts.phone],
                [s('person.wecom'), row?.contacts.wecom],
                [t('common.customer'), nameOf('customers', customer)],
                [t('register.groups'), own.map((group) => group.name).join(', ')],
                [s('person.manager'), nameOf('people', row?.manager)],
                [s('field.language'), languages.find(({ value }) => value === row?.locale)?.label],
                [t('calendar.timeZone'), row?.timeZone],
                [s('person.quiet'), row?.quietHours && `${row.quietHours.from} – ${row.quietHours.to}`],
              ]}
            />
          </Section>
          <Account person={person} />
        </Stack>
        <Stack>
          <Roles person={person} />
          <Training person={person} />
        </Stack>
      </SimpleGrid>
      {me.can('person.erase') && me.id !== id ? <Erasure key={id} person={person} /> : null}
    </Stack>
  );
};
