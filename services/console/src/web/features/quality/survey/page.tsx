import { Stack, Text } from '@mantine/core';
import type { Survey } from '@perennial/client/client';
import { surveyMessages, surveyPages } from '@perennial/features/quality/survey/messages';
import { questionsOf, scores } from '@perennial/features/quality/survey/rules';
import { trainingMessages } from '@perennial/features/quality/training/messages';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { getRouteApi } from '@tanstack/react-router';
import { api, postForm } from '../../../api/client.ts';
import { useNameOf } from '../../../api/directory.ts';
import { useMessages } from '../../../i18n/hooks.ts';
import { BackLink } from '../../../parts/back-link.tsx';
import { DataTable } from '../../../parts/data-table.tsx';
import { Facts } from '../../../parts/facts.tsx';
import { bind } from '../../../parts/form/bind.ts';
import type { FieldOf } from '../../../parts/form/fields.ts';
import { FieldsForm } from '../../../parts/form/form.tsx';
import { useInstant } from '../../../parts/instant.tsx';
import { PageTitle } from '../../../parts/page-title.tsx';
import { Section } from '../../../parts/section.tsx';
import { Failed, Loading } from '../../../parts/state.tsx';
import { SubjectLink } from '../../../parts/subject-link.tsx';
import { Figures, score } from './figures.tsx';
import { SurveyBadge } from './tab.tsx';

const { useParams } = getRouteApi('/surveys/$no');

const AnswerForm = ({ survey: { no, kind } }: { survey: Survey }) => {
  const s = useMessages(surveyPages);
  const v = useMessages(surveyMessages);
  const client = useQueryClient();
  const choices = scores.toReversed().map((n) => ({ value: `${n}`, label: s(`score.${n}`) }));
  const questions = questionsOf(kind).map(
    (name): FieldOf<'/v1/surveys/{no}/answer'> => ({
      name: `scores.${name}`,
      label: v(`question.${name}`),
      choices,
      codec: { read: String, write: Number },
      ...(name === 'overall' ? { kind: 'radios' } : { kind: 'pick', optional: true, half: true }),
    }),
  );
  return (
    <Section title={s('survey.yours')}>
      <FieldsForm
        form={bind(
          [
            ...questions,
            {
              kind: 'text',
              name: 'comment',
              label: v('question.comment'),
              hint: v('notAnonymous'),
              optional: true,
            },
          ],
          undefined,
        )}
        button={v('submit')}
        send={(body) => postForm('/v1/surveys/{no}/answer', { params: { no }, body })}
        onDone={() => void client.invalidateQueries({ queryKey: ['surveys'] })}
      />
    </Section>
  );
};

export const SurveyPage = () => {
  const s = useMessages(surveyPages);
  const r = useMessages(trainingMessages);
  const v = useMessages(surveyMessages);
  const nameOf = useNameOf();
  const instant = useInstant();
  const { no } = useParams();
  const { data: survey, error } = useQuery({
    queryKey: ['surveys', no],
    queryFn: ({ signal }) => api.get('/v1/surveys/{no}', { params: { no }, signal }),
    staleTime: 0,
  });
  if (!survey) return error ? <Failed error={error} /> : <Loading />;
  const { kind, state, customer, openedAt, closesAt, figures, invitations, mayAnswer } = survey;
  return (
    <Stack maw={1000}>
      <BackLink to="/training" search={{ tab: 'surveys' }}>
        {s('tab.surveys')}
      </BackLink>
      <PageTitle title={`${no} ${v(`title.${kind}`)}`}>
        <SurveyBadge state={state} />
      </PageTitle>
      <Text
        size="sm"
        c="dimmed"
      >{`${nameOf('customers', customer)} · ${instant(openedAt)} – ${instant(closesAt)}`}</Text>
      {mayAnswer ? <AnswerForm survey={survey} /> : null}
      {figures && !mayAnswer ? (
        <>
          <Figures figures={figures} />
          <Section title={v('mean')}>
            <Facts
              rows={questionsOf(kind).map((name) => [v(`question.${name}`), score(figures.means[name])])}
            />
          </Section>
        </>
      ) : null}
      {mayAnswer || invitations.length === 0 ? null : (
        <Section title={s('survey.answers')}>
          <DataTable
            query={{ data: { items: invitations } }}
            keyOf={({ person }) => person}
            none=""
            columns={[
              [r('field.person'), ({ person }) => nameOf('people', person)],
              [
                s('survey.answered'),
                ({ answer }) =>
                  answer
                    ? [instant(answer.at), answer.key && s('survey.byKey', { key: answer.key.name })]
                        .filter(Boolean)
                        .join(' · ')
                    : s('survey.noAnswer'),
              ],
              [s('survey.overall'), ({ answer }) => answer && `${answer.scores.overall}/5`],
              [s('survey.comment'), ({ answer }) => <span translate="no">{answer?.comment}</span>],
              [
                s('survey.followUp'),
                ({ followUp }) => followUp && <SubjectLink type="improvement" id={followUp} />,
              ],
            ]}
          />
        </Section>
      )}
    </Stack>
  );
};
