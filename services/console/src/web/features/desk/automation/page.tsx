/** Saved replies, request types and ticket rules. */

import { Stack } from '@mantine/core';
import { automationPages } from '@perennial/features/desk/automation/messages';
import { getRouteApi } from '@tanstack/react-router';
import { useMessages } from '../../../i18n/hooks.ts';
import { PageTabs } from '../../../parts/page-tabs.tsx';
import { PageTitle } from '../../../parts/page-title.tsx';
import { SavedReplies } from './replies.tsx';
import { RequestTypes } from './request-types.tsx';
import { TicketRules } from './ticket-rules.tsx';

const { useSearch, useNavigate } = getRouteApi('/saved-replies');

const tabs = ['replies', 'types', 'rules'] as const;
const parts = {
  replies: { needs: 'saved-reply.read', content: SavedReplies },
  types: { needs: 'saved-reply.read', content: RequestTypes },
  rules: { needs: 'saved-reply.read', content: TicketRules },
} as const;

export const AutomationPage = () => {
  const s = useMessages(automationPages);
  const search = useSearch();
  const navigate = useNavigate();
  return (
    <Stack>
      <PageTitle title={s('title')} />
      <PageTabs
        parts={parts}
        all={tabs}
        nameOf={(tab) => s(`tab.${tab}`)}
        tab={tabs.find((tab) => tab === search.tab)}
        onChange={(tab) => void navigate({ search: { tab } })}
      />
    </Stack>
  );
};
