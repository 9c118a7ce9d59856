import { Stack } from '@mantine/core';
import { ApiError } from '@perennial/client/client';
import { getRouteApi } from '@tanstack/react-router';
import { Suspense } from 'react';
import { useMe } from '../../../api/me.ts';
import { useT } from '../../../i18n/hooks.ts';
import { PageTitle } from '../../../parts/page-title.tsx';
import { Failed, Loading } from '../../../parts/state.tsx';
import { tabNames, tabs } from './tabs.ts';

const { useSearch } = getRouteApi('/prevention');

export const PreventionPage = () => {
  const t = useT();
  const { customer, can } = useMe();
  const { tab: wanted } = useSearch();
  const side = customer === undefined ? 'vendor' : 'customer';
  const open = tabNames.flatMap((name) => {
    const tab = tabs[name];
    return tab && can(tab.needs) && (tab.for ?? side) === side ? [{ name, ...tab }] : [];
  });
  const shown = open.find(({ name }) => name === wanted) ?? open[0];
  if (!shown) return <Failed error={new ApiError(403, undefined)} />;
  return (
    <Stack>
      <PageTitle title={t(`page.${shown.name}`)} />
      <Suspense key={shown.name} fallback={<Loading />}>
        <shown.content />
      </Suspense>
    </Stack>
  );
};
