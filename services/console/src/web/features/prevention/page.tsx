import { Stack, Tabs } from '@mantine/core';
import { ApiError } from '@perennial/client/client';
import { prevention as en } from '@perennial/messages/en/pages/prevention';
import { defineMessages } from '@perennial/messages/translate';
import { prevention as zhCN } from '@perennial/messages/zh-CN/pages/prevention';
import { getRouteApi } from '@tanstack/react-router';
import { Suspense } from 'react';
import { useMe } from '../../api/me.ts';
import { useMessages, useT } from '../../i18n/hooks.ts';
import { PageTitle } from '../../parts/page-title.tsx';
import { Failed, Loading } from '../../parts/state.tsx';
import { tabNames, tabs } from './tabs.ts';

const messages = defineMessages(en, zhCN);
const { useSearch, useNavigate } = getRouteApi('/prevention');

export const PreventionPage = () => {
  const [t, s] = [useT(), useMessages(messages)];
  const { customer, can } = useMe();
  const [{ tab: wanted }, navigate] = [useSearch(), useNavigate()];
  const side = customer === undefined ? 'vendor' : 'customer';
  const open = tabNames.flatMap((name) => {
    const tab = tabs[name];
    return tab && can(tab.needs) && (tab.for ?? side) === side ? [{ name, ...tab }] : [];
  });
  const shown = open.find(({ name }) => name === wanted) ?? open[0];
  if (!shown) return <Failed error={new ApiError(403, undefined)} />;
  return (
    <Stack>
      <PageTitle title={t('page.prevention')} />
      <Tabs
        value={shown.name}
        keepMounted={false}
        onChange={(tab) => void navigate({ search: tab ? { tab } : {} })}
      >
        <Tabs.List mb="md">
          {open.map(({ name }) => (
            <Tabs.Tab key={name} value={name}>
              {s(`tab.${name}`)}
            </Tabs.Tab>
          ))}
        </Tabs.List>
        <Tabs.Panel value={shown.name}>
          <Suspense fallback={<Loading />}>
            <shown.content />
          </Suspense>
        </Tabs.Panel>
      </Tabs>
    </Stack>
  );
};
