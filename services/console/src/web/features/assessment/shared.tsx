import { Badge } from '@mantine/core';
import type { SiteAssessment } from '@perennial/client/client';
import { assessmentMessages } from '@perennial/messages/assessment';
import { assessment as en } from '@perennial/messages/en/pages/assessment';
import { translator } from '@perennial/messages/translate';
import { assessment as zhCN } from '@perennial/messages/zh-CN/pages/assessment';
import { useMessages } from '../../i18n/hooks.ts';

const pageMessages = translator(en, zhCN);

/** The texts of the pages, and those that they share with the report. */
export const useAssessmentT = () => [useMessages(pageMessages), useMessages(assessmentMessages)] as const;

const colors = { draft: 'gray', awaitingSignature: 'yellow', delivered: 'teal', withdrawn: 'gray' };

export const StateBadge = ({ state }: Pick<SiteAssessment, 'state'>) => {
  const [, r] = useAssessmentT();
  return (
    <Badge variant="light" color={colors[state]}>
      {r(`state.${state}`)}
    </Badge>
  );
};
