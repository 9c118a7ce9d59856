import { Stack } from '@mantine/core';
import { trainingPages } from '@perennial/features/quality/training/messages';
import { getRouteApi } from '@tanstack/react-router';
import { Suspense } from 'react';
import { useMe } from '../../../api/me.ts';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { PageTabs } from '../../../parts/page-tabs.tsx';
import { PageTitle } from '../../../parts/page-title.tsx';
import { Loading } from '../../../parts/state.tsx';
import { DocumentList } from '../document/index.ts';
import { SurveysTab } from '../survey/index.ts';
import { Courses } from './courses.tsx';
import { Matrix } from './matrix.tsx';
import { Mine } from './mine.tsx';
import { Sessions } from './sessions.tsx';

const { useSearch, useNavigate } = getRouteApi('/training');

const parts = {
  documents: { needs: 'document.read', content: DocumentList },
  courses: { needs: 'course.read', content: Courses },
  sessions: { needs: 'course.read', content: Sessions },
  matrix: { needs: 'competence.read', content: Matrix },
  surveys: { needs: 'survey.read', content: SurveysTab },
  mine: { needs: 'document.confirm', content: Mine },
} as const;

const shared = ['documents', 'courses', 'sessions', 'matrix', 'surveys'] as const;

export const TrainingPage = () => {
  const t = useT();
  const s = useMessages(trainingPages);
  const { customer } = useMe();
  const [{ tab }, navigate] = [useSearch(), useNavigate()];
  const all = customer === undefined ? ([...shared, 'mine'] as const) : (['mine', ...shared] as const);
  return (
    <Stack>
      <PageTitle title={t('page.training')} />
      <Suspense fallback={<Loading />}>
        <PageTabs
          parts={parts}
          all={all}
          nameOf={(name) => s(`tab.${name}`)}
          tab={all.find((one) => one === tab)}
          onChange={(next) => void navigate({ search: { tab: next } })}
        />
      </Suspense>
    </Stack>
  );
};
