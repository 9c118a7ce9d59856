import { Alert, Grid, Stack, Text } from '@mantine/core';
import { trainingMessages, trainingPages } from '@perennial/features/quality/training/messages';
import { useQuery } from '@tanstack/react-query';
import { getRouteApi } from '@tanstack/react-router';
import { api, postForm } from '../../../api/client.ts';
import { useNameOf } from '../../../api/directory.ts';
import { useMe } from '../../../api/me.ts';
import { useMessages } from '../../../i18n/hooks.ts';
import { useAudienceText } from '../../../parts/audience.tsx';
import { BackLink } from '../../../parts/back-link.tsx';
import { Causes } from '../../../parts/causes.tsx';
import { Facts } from '../../../parts/facts.tsx';
import { bind } from '../../../parts/form/bind.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import { PageTitle } from '../../../parts/page-title.tsx';
import { Section } from '../../../parts/section.tsx';
import { dayOf, People } from '../../../parts/standings.tsx';
import { Failed, Loading } from '../../../parts/state.tsx';
import { CourseBadges, EditCourse } from './courses.tsx';
import { PlanSession, SessionTable } from './sessions.tsx';

const { useParams } = getRouteApi('/training/courses/$id');

export const CoursePage = () => {
  const s = useMessages(trainingPages);
  const r = useMessages(trainingMessages);
  const { can } = useMe();
  const nameOf = useNameOf();
  const audienceText = useAudienceText();
  const { id } = useParams();
  const { data: course, error } = useQuery({
    queryKey: ['training', 'courses', id],
    queryFn: ({ signal }) => api.get('/v1/courses/{id}', { params: { id }, signal }),
    staleTime: 0,
  });
  if (!course) return error ? <Failed error={error} /> : <Loading />;
  const { title, description, documents, control, retired } = course;
  const actions = (
    <>
      <EditCourse course={course} />
      <DialogButton
        label={s('course.version')}
        intro={s('course.version.about')}
        form={bind(
          [
            { kind: 'text', name: 'reason', label: r('field.summary') },
            { kind: 'flag', name: 'retraining', label: r('field.retraining'), optional: true },
          ],
          undefined,
        )}
        edits={`course/${id}`}
        send={(body, _key, ifMatch) => postForm('/v1/courses/{id}', { ifMatch, params: { id }, body })}
        changes={['training']}
      />
      {retired ? null : <PlanSession course={id} />}
    </>
  );
  return (
    <Stack>
      <BackLink to="/training" search={{ tab: 'courses' }}>
        {s('tab.courses')}
      </BackLink>
      <PageTitle own title={title} actions={can('course.write') ? actions : undefined}>
        <CourseBadges course={course} />
      </PageTitle>
      {control?.openCauses.length ? (
        <Alert color="orange" role="note">
          {s('course.affected')}
          <Causes causes={control.openCauses} />
        </Alert>
      ) : null}
      <Grid>
        <Grid.Col span={{ base: 12, md: 8 }}>
          <Section title={s('tab.sessions')}>
            <SessionTable course={id} />
          </Section>
        </Grid.Col>
        <Grid.Col span={{ base: 12, md: 4 }}>
          <Stack>
            <Section title={s('details')}>
              {description ? (
                <Text size="sm" translate="no" style={{ whiteSpace: 'pre-line' }}>
                  {description}
                </Text>
              ) : null}
              <Facts
                rows={[
                  [s('owner'), nameOf('people', control?.owner)],
                  [s('audience'), control && audienceText(control.audience)],
                  [
                    r('field.documents'),
                    documents.length > 0 && (
                      <Causes key="of" causes={documents.map((no) => `revision/${no}`)} />
                    ),
                  ],
                  [r('field.passMark'), course.passMark],
                  [s('validMonths'), course.validMonths],
                  [r('field.minutes'), course.minutes],
                ]}
              />
            </Section>
            {control ? (
              <Section title={r('history')}>
                <Facts
                  rows={control.versions
                    .toReversed()
                    .map(({ number, at, note, retraining, causes }) => [
                      r('version', { number }),
                      [dayOf(at), note, ...causes, retraining && r('field.retraining')]
                        .filter(Boolean)
                        .join(' · '),
                    ])}
                />
              </Section>
            ) : null}
          </Stack>
        </Grid.Col>
      </Grid>
      <People item={id} kind="course" />
    </Stack>
  );
};
