import { Select, Stack } from '@mantine/core';
import type { ProblemSummary } from '@perennial/client/client';
import { problemMessages, problemPages } from '@perennial/features/prevention/problem/messages';
import { problemStates } from '@perennial/features/prevention/problem/rules';
import { IconZoomQuestion } from '@tabler/icons-react';
import { getRouteApi } from '@tanstack/react-router';
import { api, postForm } from '../../../api/client.ts';
import { useNameOf } from '../../../api/directory.ts';
import { useMe } from '../../../api/me.ts';
import { usePagedList } from '../../../api/paging.ts';
import { useMessages } from '../../../i18n/hooks.ts';
import { type Column, DataTable } from '../../../parts/data-table.tsx';
import { bind } from '../../../parts/form/bind.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import type { FieldOf } from '../../../parts/form/fields.ts';
import { Instant } from '../../../parts/instant.tsx';
import { TextLink } from '../../../parts/links.tsx';
import { PageTitle } from '../../../parts/page-title.tsx';
import { Empty } from '../../../parts/state.tsx';
import { ProblemState, ticketNumbers } from './parts.tsx';

const { useSearch, useNavigate } = getRouteApi('/problems');

const Open = () => {
  const s = useMessages(problemPages);
  const navigate = useNavigate();
  const fields: FieldOf<'/v1/problems'>[] = [
    { kind: 'line', name: 'title', label: s('name') },
    {
      kind: 'line',
      name: 'tickets',
      label: s('tickets'),
      hint: s('ticketsHint'),
      codec: ticketNumbers,
      optional: true,
    },
    { kind: 'entry', of: 'people', name: 'owner', label: s('owner'), optional: true },
  ];
  return (
    <DialogButton
      variant="filled"
      label={s('open')}
      form={bind(fields, undefined)}
      send={async (body) => {
        const { no } = await postForm('/v1/problems', { body });
        await navigate({ to: '/problems/$no', params: { no } });
      }}
      changes={['problems']}
    />
  );
};

export const ProblemsPage = () => {
  const s = useMessages(problemPages);
  const p = useMessages(problemMessages);
  const nameOf = useNameOf();
  const { can, customer } = useMe();
  const [search, navigate] = [useSearch(), useNavigate()];
  const state = problemStates.find((one) => one === search.state);
  const query = usePagedList({
    queryKey: ['problems', 'list', state],
    fetchPage: (position, signal) => api.get('/v1/problems', { query: { state, ...position }, signal }),
    staleTime: 0,
  });
  const staffColumns: Column<ProblemSummary>[] = [
    [s('origin'), ({ origin }) => origin && p(`origin.${origin}`)],
    [s('owner'), ({ owner }) => <span translate="no">{nameOf('people', owner)}</span>],
  ];
  const columns: Column<ProblemSummary>[] = [
    [
      s('no'),
      ({ no }) => (
        <TextLink to="/problems/$no" params={{ no }} size="sm" fw={550} textWrap="nowrap" data-row>
          {no}
        </TextLink>
      ),
    ],
    [s('name'), ({ title }) => <span translate="no">{title}</span>],
    [s('state'), (problem) => <ProblemState state={problem.state} />],
    [p('incidents'), ({ incidents }) => incidents.length],
    [p('rootCause'), ({ category }) => category && p(`category.${category}`)],
    ...(customer === undefined ? staffColumns : []),
    [s('opened'), ({ openedAt }) => <Instant at={openedAt} />],
  ];
  return (
    <Stack>
      <PageTitle
        title={s('title')}
        actions={
          <>
            <Select
              size="xs"
              aria-label={s('state')}
              placeholder={s('allStates')}
              data={problemStates.map((value) => ({ value, label: p(`state.${value}`) }))}
              value={state ?? null}
              onChange={(value) => void navigate({ search: { state: value ?? undefined } })}
            />
            {can('problem.write') ? <Open /> : null}
          </>
        }
      />
      {query.data?.items.length === 0 && !query.hasNextPage ? (
        <Empty icon={IconZoomQuestion} title={s('empty')}>
          {s(customer === undefined ? 'emptyHint' : 'emptyForCustomer')}
        </Empty>
      ) : (
        <DataTable query={query} keyOf={({ no }) => no} columns={columns} none={s('empty')} minWidth={900} />
      )}
    </Stack>
  );
};
