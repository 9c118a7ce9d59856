/** Named filters of lists: the user's own, and those shared with the team. */

import { Button, Menu, Text } from '@mantine/core';
import type { SavedView } from '@perennial/client/client';
import { automationPages } from '@perennial/features/desk/automation/messages';
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { defaultParseSearch, defaultStringifySearch, Link, useRouterState } from '@tanstack/react-router';
import { lazy, Suspense, useState } from 'react';
import { api, postForm } from '../api/client.ts';
import { useMe } from '../api/me.ts';
import { useMessages, useT } from '../i18n/hooks.ts';
import { errorText } from './state.tsx';

// Forms are large, and most visits save no view.
const NameViewDialog = lazy(async () => ({
  default: (await import('./name-view-dialog.tsx')).NameViewDialog,
}));

const queryKey = ['saved-views'];
const storageKey = 'perennial-views';

/** Earlier releases kept views in the browser. They move to the account, and those that are refused stay there. */
const uploadLocalViews = async (): Promise<void> => {
  const local: { name: string; href: string }[] = JSON.parse(localStorage.getItem(storageKey) ?? '[]');
  if (local.length === 0) return;
  const results = await Promise.allSettled(
    local.map(({ name, href }) => {
      const { pathname: path, search } = new URL(href, location.origin);
      return postForm('/v1/saved-views', {
        body: { name: name.slice(0, 60), path, search: defaultParseSearch(search) },
      });
    }),
  );
  localStorage.setItem(storageKey, JSON.stringify(local.filter((_, i) => results[i]?.status === 'rejected')));
};

/** A view starts at the first page, and the order of its parameters does not matter. */
const normalized = (search: object): Record<string, unknown> =>
  Object.fromEntries(Object.entries(search).sort(([a], [b]) => a.localeCompare(b)));

const hrefOf = ({ path, search }: { path: string; search: object }): string =>
  path + defaultStringifySearch(normalized(search));

const ViewItems = ({ title, views }: { title: string; views: SavedView[] }) =>
  views.length === 0 ? null : (
    <>
      <Menu.Label>{title}</Menu.Label>
      {views.map((view) => (
        <Menu.Item key={view.no} component={Link} to={hrefOf(view)} translate="no">
          {view.name}
        </Menu.Item>
      ))}
      <Menu.Divider />
    </>
  );

export const ViewsMenu = () => {
  const t = useT();
  const s = useMessages(automationPages);
  const { can } = useMe();
  const client = useQueryClient();
  const [naming, setNaming] = useState(false);
  const { pathname, search } = useRouterState({ select: (state) => state.location });
  const { data: views = [], error: loadError } = useQuery({
    queryKey,
    queryFn: async ({ signal }) => {
      await uploadLocalViews();
      return (await api.get('/v1/saved-views', { signal })).items;
    },
  });
  const here = { path: pathname, search: normalized(search) };
  const current = views.find((view) => hrefOf(view) === hrefOf(here));
  const mayShare = can('saved-view.share');
  const refetch = (): Promise<void> => client.invalidateQueries({ queryKey });
  const save = (view: Pick<SavedView, 'name' | 'shared'>): Promise<void> =>
    postForm('/v1/saved-views', { body: { ...view, ...here } }).then(refetch);
  const share = useMutation({ mutationFn: save });
  const remove = useMutation({
    mutationFn: (no: string) => api.post('/v1/saved-views/{no}/delete', { params: { no } }),
    onSuccess: refetch,
  });
  const error = share.error ?? remove.error ?? loadError;
  return (
    <>
      {error ? (
        <Text size="xs" c="red" role="alert">
          {errorText(error, t)}
        </Text>
      ) : null}
      <Menu position="bottom-end">
        <Menu.Target>
          <Button size="xs" variant="default" translate={current && 'no'}>
            {current?.name ?? t('views.title')}
          </Button>
        </Menu.Target>
        <Menu.Dropdown mah="70vh" style={{ overflowY: 'auto' }}>
          <ViewItems title={s('view.own')} views={views.filter(({ shared }) => !shared)} />
          <ViewItems title={s('view.team')} views={views.filter(({ shared }) => shared)} />
          {current?.mine ? null : (
            <Menu.Item onClick={() => setNaming(true)}>{t('views.saveCurrent')}</Menu.Item>
          )}
          {current?.mine && mayShare ? (
            <Menu.Item onClick={() => share.mutate({ name: current.name, shared: !current.shared })}>
              {s(current.shared ? 'view.unshare' : 'view.share')}
            </Menu.Item>
          ) : null}
          {current && (current.mine || can('automation.write')) ? (
            <Menu.Item onClick={() => remove.mutate(current.no)}>
              {t('views.delete', { name: current.name })}
            </Menu.Item>
          ) : null}
        </Menu.Dropdown>
      </Menu>
      {naming ? (
        <Suspense>
          <NameViewDialog mayShare={mayShare} onSave={save} onClose={() => setNaming(false)} />
        </Suspense>
      ) : null}
    </>
  );
};
