/** Named URLs of lists, kept in this browser's local storage. */

import { Button, Menu } from '@mantine/core';
import { useLocalStorage } from '@mantine/hooks';
import { Link, useRouterState } from '@tanstack/react-router';
import { lazy, Suspense, useState } from 'react';
import { useT } from '../i18n/hooks.ts';

// Forms are large, and the board does not need them for its first load.
const NameViewDialog = lazy(async () => ({
  default: (await import('./name-view-dialog.tsx')).NameViewDialog,
}));

type View = { name: string; href: string };

export const SavedViews = () => {
  const t = useT();
  const [views, setViews] = useLocalStorage<View[]>({ key: 'perennial-views', defaultValue: [] });
  const [naming, setNaming] = useState(false);
  const href = useRouterState({ select: ({ location }) => location.href });
  const current = views.find((view) => view.href === href);
  return (
    <>
      <Menu position="bottom-end">
        <Menu.Target>
          <Button size="xs" variant="default">
            {current?.name ?? t('views.title')}
          </Button>
        </Menu.Target>
        <Menu.Dropdown>
          {views.map((view) => (
            <Menu.Item key={view.name} component={Link} to={view.href}>
              {view.name}
            </Menu.Item>
          ))}
          {views.length > 0 ? <Menu.Divider /> : null}
          {current ? (
            <Menu.Item onClick={() => setViews(views.filter((view) => view !== current))}>
              {t('views.delete', { name: current.name })}
            </Menu.Item>
          ) : (
            <Menu.Item onClick={() => setNaming(true)}>{t('views.saveCurrent')}</Menu.Item>
          )}
        </Menu.Dropdown>
      </Menu>
      {naming ? (
        <Suspense>
          <NameViewDialog
            onSave={(name) => setViews([...views.filter((view) => view.name !== name), { name, href }])}
            onClose={() => setNaming(false)}
          />
        </Suspense>
      ) : null}
    </>
  );
};
