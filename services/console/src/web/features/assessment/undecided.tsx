import { Paper } from '@mantine/core';
import { assessmentMessages, assessmentPages } from '@perennial/features/assessment/messages';
import { useQuery } from '@tanstack/react-query';
import { api } from '../../api/client.ts';
import { useMessages } from '../../i18n/hooks.ts';
import { TextLink } from '../../parts/links.tsx';

/** For the portal: delivered assessments with recommendations that wait for the customer. */
export const UndecidedAssessments = () => {
  const s = useMessages(assessmentPages);
  const r = useMessages(assessmentMessages);
  const { data } = useQuery({
    queryKey: ['assessments', 'delivered'],
    queryFn: ({ signal }) => api.get('/v1/assessments', { query: { state: 'delivered' }, signal }),
  });
  return data?.items.map(({ no, kind, findings }) => {
    const n = findings.filter(({ decision }) => !decision).length;
    return n === 0 ? null : (
      <Paper key={no} withBorder p="sm">
        <TextLink to="/assessments/$no" params={{ no }} size="sm">
          {s('undecided', { title: `${r(`kind.${kind}`)} ${no}`, n })}
        </TextLink>
      </Paper>
    );
  });
};
