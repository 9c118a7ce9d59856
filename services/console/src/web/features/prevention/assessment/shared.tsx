import { Badge } from '@mantine/core';
import type { SiteAssessment } from '@perennial/client/client';
import { assessmentMessages } from '@perennial/features/prevention/assessment/messages';
import { useMessages } from '../../../i18n/hooks.ts';

const colors = { draft: 'gray', awaitingSignature: 'yellow', delivered: 'teal', withdrawn: 'gray' };

export const StateBadge = ({ state }: Pick<SiteAssessment, 'state'>) => {
  const r = useMessages(assessmentMessages);
  return (
    <Badge variant="light" color={colors[state]}>
      {r(`state.${state}`)}
    </Badge>
  );
};
