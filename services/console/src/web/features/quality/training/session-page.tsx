import { Badge, Stack } from '@mantine/core';
import type { TrainingSession } from '@perennial/client/client';
import { trainingMessages, trainingPages } from '@perennial/features/quality/training/messages';
import { useQuery } from '@tanstack/react-query';
import { getRouteApi } from '@tanstack/react-router';
import { api, postForm } from '../../../api/client.ts';
import { useNameOf } from '../../../api/directory.ts';
import { useMe } from '../../../api/me.ts';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { BackLink } from '../../../parts/back-link.tsx';
import { DataTable } from '../../../parts/data-table.tsx';
import { Facts } from '../../../parts/facts.tsx';
import { bind } from '../../../parts/form/bind.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import type { NamedField } from '../../../parts/form/fields.ts';
import { useInstant } from '../../../parts/instant.tsx';
import { TextLink } from '../../../parts/links.tsx';
import { PageTitle } from '../../../parts/page-title.tsx';
import { Section } from '../../../parts/section.tsx';
import { CertificateLink } from '../../../parts/standings.tsx';
import { Failed, Loading } from '../../../parts/state.tsx';
import { Price } from '../../billing/statement/index.ts';
import { ImportResults } from './import-results.tsx';
import { SessionBadge, useSessionFields } from './sessions.tsx';

const { useParams } = getRouteApi('/training/sessions/$no');

const Actions = ({ session }: { session: TrainingSession }) => {
  const t = useT();
  const s = useMessages(trainingPages);
  const fields = useSessionFields(session);
  const { no, startsAt, minutes, method, location, trainer, upcoming, attendees } = session;
  const [params, changes] = [{ no }, ['training']];
  const reason: NamedField<'reason'> = { kind: 'line', name: 'reason', label: t('common.reason') };
  const record = {
    startsAt,
    minutes,
    method,
    location,
    trainer,
    upcoming,
    attendees: attendees.map(({ person }) => person),
  };
  return (
    <>
      <DialogButton
        label={s('session.cancel')}
        intro={s('session.cancel.about')}
        form={bind([reason], undefined)}
        edits={`training-session/${params.no}`}
        send={(body, _key, ifMatch) =>
          postForm('/v1/training-sessions/{no}/cancel', { ifMatch, params, body })
        }
        changes={changes}
      />
      <DialogButton
        label={s('change')}
        submit={s('save')}
        form={bind([...fields, reason], record)}
        edits={`training-session/${params.no}`}
        send={(body, _key, ifMatch) => postForm('/v1/training-sessions/{no}', { ifMatch, params, body })}
        changes={changes}
      />
      <ImportResults no={no} />
      <DialogButton
        variant="filled"
        label={s('results')}
        intro={s('results.about')}
        form={{
          fields: attendees.map(({ name }, i) => ({
            kind: 'number',
            name: `results.${i}.score`,
            label: name,
            optional: true,
            half: true,
          })),
          bodyOf: (values) => ({
            results: attendees.map(({ person }, i) => {
              const score = values[`results.${i}.score`];
              return { person, score: score ? Number(score) : null };
            }),
          }),
        }}
        edits={`training-session/${params.no}`}
        send={(body, _key, ifMatch) =>
          postForm('/v1/training-sessions/{no}/results', { ifMatch, params, body })
        }
        changes={changes}
      />
    </>
  );
};

export const SessionPage = () => {
  const t = useT();
  const s = useMessages(trainingPages);
  const r = useMessages(trainingMessages);
  const { can } = useMe();
  const nameOf = useNameOf();
  const instant = useInstant();
  const { no } = useParams();
  const { data: session, error } = useQuery({
    queryKey: ['training', 'sessions', no],
    queryFn: ({ signal }) => api.get('/v1/training-sessions/{no}', { params: { no }, signal }),
    staleTime: 0,
  });
  if (!session) return error ? <Failed error={error} /> : <Loading />;
  const { state, title, course, customer, documents, closed, attendees } = session;
  const result = ({ attended, record }: (typeof attendees)[number]) =>
    attended === undefined ? null : (
      <Badge variant="light" color={record ? 'teal' : attended ? 'red' : 'gray'}>
        {s(record ? 'result.passed' : attended ? 'result.failed' : 'result.absent')}
      </Badge>
    );
  return (
    <Stack maw={1000}>
      <BackLink to="/training" search={{ tab: 'sessions' }}>
        {s('tab.sessions')}
      </BackLink>
      <PageTitle
        own
        title={`${no} ${title}`}
        actions={state === 'planned' && can('course.write') ? <Actions session={session} /> : undefined}
      >
        <SessionBadge state={state} />
      </PageTitle>
      <Section title={s('details')}>
        <Facts
          rows={[
            [
              r('field.course'),
              <TextLink
                key="course"
                to="/training/courses/$id"
                params={{ id: course }}
                size="sm"
                underline="always"
              >
                {title}
              </TextLink>,
            ],
            [r('field.customer'), nameOf('customers', customer) ?? s('audience.staff')],
            [s('startsAt'), instant(session.startsAt)],
            [r('field.minutes'), session.minutes],
            [r('field.method'), r(`method.${session.method}`)],
            [s('location'), session.location],
            [r('field.trainer'), session.trainerName],
            [
              r('field.documents'),
              documents?.map((one) => `${one.no} ${r('revision', { number: one.revision })}`).join(', '),
            ],
            [r('field.passMark'), session.passMark],
            [t('common.reason'), closed?.note],
          ]}
        />
        {customer && state !== 'cancelled' ? (
          <Price of="training-sessions" no={no} customer={customer} isDone={state === 'held'} />
        ) : null}
      </Section>
      <Section title={s('attendees')}>
        <DataTable
          query={{ data: { items: attendees } }}
          keyOf={({ person }) => person}
          none={s('people.none')}
          columns={[
            [r('field.person'), ({ name }) => <span translate="no">{name}</span>],
            [r('field.score'), ({ score }) => score],
            [s('result'), result],
            [r('field.record'), ({ record }) => record && <CertificateLink record={record} />],
          ]}
        />
      </Section>
    </Stack>
  );
};
