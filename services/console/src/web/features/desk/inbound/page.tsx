/** The triage inbox, the calls, and everything that has arrived. */

import { Stack } from '@mantine/core';
import { inboundMessages } from '@perennial/messages/desk/inbound';
import { getRouteApi } from '@tanstack/react-router';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { PageTabs } from '../../../parts/page-tabs.tsx';
import { PageTitle } from '../../../parts/page-title.tsx';
import { Calls } from './calls.tsx';
import { Guesses } from './guesses.tsx';
import { Log, Waiting } from './messages.tsx';
import { Senders } from './senders.tsx';

const needs = 'inbound.read';
const parts = {
  waiting: { needs, content: Waiting },
  calls: { needs, content: Calls },
  log: { needs, content: Log },
  senders: { needs, content: Senders },
  guesses: { needs, content: Guesses },
} as const;
const tabs = ['waiting', 'calls', 'log', 'senders', 'guesses'] as const;

const { useSearch, useNavigate } = getRouteApi('/triage');

export const TriagePage = () => {
  const t = useT();
  const s = useMessages(inboundMessages);
  const { tab } = useSearch();
  const navigate = useNavigate();
  return (
    <Stack>
      <PageTitle title={t('page.triage')} />
      <PageTabs
        parts={parts}
        all={tabs}
        nameOf={(one) => s(`tab.${one}`)}
        tab={tabs.find((one) => one === tab)}
        onChange={(next) => void navigate({ search: { tab: next } })}
      />
    </Stack>
  );
};
