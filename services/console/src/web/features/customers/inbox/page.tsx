import { Button, Group, SegmentedControl, Select, Stack } from '@mantine/core';
import type { InboxItem } from '@perennial/client/client';
import { inboxMessages } from '@perennial/features/customers/inbox/messages';
import { maxItems } from '@perennial/features/customers/inbox/rules';
import { getRouteApi } from '@tanstack/react-router';
import { useState } from 'react';
import { useEntries } from '../../../api/directory.ts';
import { useMe } from '../../../api/me.ts';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { Refusal } from '../../../parts/form/form.tsx';
import { Note } from '../../../parts/note.tsx';
import { PageTitle } from '../../../parts/page-title.tsx';
import { Empty, Failed, Loading } from '../../../parts/state.tsx';
import classes from './inbox.module.css';
import { TeamLoad } from './load.tsx';
import { firstItems, useInbox } from './queries.ts';
import { Rows } from './rows.tsx';
import { SnoozeMenu, useMark } from './snooze.tsx';

const { useSearch, useNavigate } = getRouteApi('/inbox');

const views = ['mine', 'team', 'snoozed'] as const;

const Items = ({ view, owner }: { view: (typeof views)[number]; owner: string | undefined }) => {
  const s = useMessages(inboxMessages);
  const { customer } = useMe();
  const [limit, setLimit] = useState(firstItems);
  const { data, error, refetch } = useInbox({ view, owner, limit });
  const marking = useMark();
  // A failed refetch must not unmount an open dialog.
  const failure = error && <Failed error={error} retry={() => void refetch()} />;
  if (!data) return failure ?? <Loading />;
  const { items, total } = data;
  if (total === 0)
    return (
      failure ?? <Empty title={s(`empty.${view}`)}>{view === 'snoozed' ? undefined : s('emptyHint')}</Empty>
    );
  const tools =
    view === 'team' ? undefined : (item: InboxItem) => <SnoozeMenu item={item} mark={marking.mutate} />;
  return (
    <Stack gap="xs">
      {failure}
      {data.load ? <TeamLoad load={data.load} /> : null}
      {marking.error ? <Refusal error={marking.error} /> : null}
      {[...Map.groupBy(items, ({ urgency }) => urgency)].map(([urgency, own]) => (
        <section key={urgency}>
          <h2 className={classes.group}>{s(`urgency.${urgency}`)}</h2>
          <Rows items={own} withCustomer={customer === undefined} withOwner={view === 'team'} tools={tools} />
        </section>
      ))}
      {total > items.length ? (
        <Group>
          <Note>{s('shown', { count: items.length, total })}</Note>
          {limit < maxItems ? (
            <Button size="xs" variant="default" onClick={() => setLimit(maxItems)}>
              {s('more')}
            </Button>
          ) : null}
        </Group>
      ) : null}
    </Stack>
  );
};

const OwnerSelect = () => {
  const s = useMessages(inboxMessages);
  const navigate = useNavigate();
  return (
    <Select
      size="xs"
      searchable
      aria-label={s('everybody')}
      placeholder={s('everybody')}
      data={useEntries('people').map(({ id, name }) => ({ value: id, label: name }))}
      value={useSearch().owner ?? null}
      onChange={(owner) =>
        void navigate({ search: { view: 'team', owner: owner ?? undefined }, replace: true })
      }
    />
  );
};

export const InboxPage = () => {
  const t = useT();
  const s = useMessages(inboxMessages);
  const { can } = useMe();
  const search = useSearch();
  const navigate = useNavigate();
  const allowed = views.filter((one) => one !== 'team' || can('inbox.team'));
  const view = allowed.find((one) => one === search.view) ?? 'mine';
  return (
    <Stack maw={1080} mx="auto">
      <PageTitle
        title={t('page.inbox')}
        actions={
          <>
            {view === 'team' ? <OwnerSelect /> : null}
            <SegmentedControl
              size="xs"
              aria-label={s('view')}
              value={view}
              onChange={(next) => void navigate({ search: { view: next }, replace: true })}
              data={allowed.map((value) => ({ value, label: s(`view.${value}`) }))}
            />
          </>
        }
      />
      <Items view={view} owner={view === 'team' ? search.owner : undefined} />
    </Stack>
  );
};
