/** The list of training sessions, and the form that plans one. */

import { Badge, Group, Stack } from '@mantine/core';
import type { TrainingSession } from '@perennial/client/client';
import { trainingMethods } from '@perennial/domain/platform/people/training/rules';
import { trainingMessages, trainingPages } from '@perennial/features/quality/training/messages';
import { useQuery } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import { api, type BodyName, postForm } from '../../../api/client.ts';
import { useNameOf } from '../../../api/directory.ts';
import { useMe } from '../../../api/me.ts';
import { usePagedList } from '../../../api/paging.ts';
import { coursesQuery } from '../../../api/training.ts';
import { useMessages } from '../../../i18n/hooks.ts';
import { DataTable } from '../../../parts/data-table.tsx';
import { bind } from '../../../parts/form/bind.ts';
import { choicesOf } from '../../../parts/form/choices.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import type { NamedField } from '../../../parts/form/fields.ts';
import { useStart } from '../../../parts/form/start.ts';
import { Instant } from '../../../parts/instant.tsx';
import { TextLink } from '../../../parts/links.tsx';
import { HeldTrainings } from './held.tsx';
import { RecordHeld } from './record-held.tsx';

const [half, optional] = [true, true] as const;

export const SessionBadge = ({ state }: Pick<TrainingSession, 'state'>) => (
  <Badge
    variant="light"
    color={{ planned: 'blue', held: 'teal', cancelled: 'gray' }[state]}
    miw="max-content"
  >
    {useMessages(trainingMessages)(`session.${state}`)}
  </Badge>
);

export const useSessionFields = (
  session?: TrainingSession,
): NamedField<Exclude<BodyName<'/v1/training-sessions/{no}'>, 'reason'>>[] => {
  const s = useMessages(trainingPages);
  const r = useMessages(trainingMessages);
  const me = useMe();
  const methods = choicesOf(trainingMethods, (method) => r(`method.${method}`));
  return [
    { kind: 'instant', name: 'startsAt', label: s('startsAt'), half },
    { kind: 'number', name: 'minutes', label: r('field.minutes'), optional: !session, half },
    {
      kind: 'pick',
      name: 'method',
      label: r('field.method'),
      choices: methods,
      initially: 'classroom',
      half,
    },
    { kind: 'entry', of: 'people', name: 'trainer', label: r('field.trainer'), initially: me.id, half },
    { kind: 'line', name: 'location', label: s('location'), optional: !session?.location },
    {
      kind: 'people',
      name: 'attendees',
      label: s('attendees'),
      optional: !session,
      customerOf: (values) => (session ?? values).customer,
      hint: session ? undefined : s('attendees.hint'),
    },
    { kind: 'flag', name: 'upcoming', label: s('upcoming'), optional },
  ];
};

export const PlanSession = ({ course }: { course?: string }) => {
  const s = useMessages(trainingPages);
  const r = useMessages(trainingMessages);
  const fields = useSessionFields();
  const navigate = useNavigate();
  const { forCustomer } = useStart();
  const courses = useQuery(coursesQuery).data?.items.filter(({ retired }) => !retired) ?? [];
  const choices = courses.map(({ id, title }) => ({ value: id, label: title }));
  return (
    <DialogButton
      variant="filled"
      start="training"
      label={s('session.add')}
      intro={
        <Stack gap={4}>
          <TextLink
            to="/training"
            search={{ tab: 'sessions', start: 'held-training', forCustomer }}
            size="sm"
            underline="always"
          >
            {s('held.instead')}
          </TextLink>
          {courses.length > 0 ? (
            s('session.about')
          ) : (
            <TextLink
              to="/training"
              search={{ tab: 'courses', start: 'course' }}
              size="sm"
              underline="always"
            >
              {s('session.noCourse')}
            </TextLink>
          )}
        </Stack>
      }
      form={bind(
        [
          { kind: 'pick', name: 'course', label: r('field.course'), choices, initially: course, half },
          {
            kind: 'entry',
            of: 'customers',
            name: 'customer',
            label: r('field.customer'),
            hint: s('session.customer'),
            optional,
            half,
          },
          ...fields,
          { kind: 'line', name: 'ticket', label: s('session.ticket'), placeholder: 'T-1001', optional, half },
          { kind: 'entry', of: 'contracts', name: 'contract', label: s('session.contract'), optional, half },
        ],
        undefined,
      )}
      send={async (body, idempotencyKey) => {
        const { no } = await postForm('/v1/training-sessions', { body, idempotencyKey });
        await navigate({ to: '/training/sessions/$no', params: { no } });
      }}
      changes={['training']}
    />
  );
};

export const SessionTable = ({ course }: { course?: string }) => {
  const s = useMessages(trainingPages);
  const r = useMessages(trainingMessages);
  const nameOf = useNameOf();
  const query = usePagedList({
    queryKey: ['training', 'sessions', { course }],
    fetchPage: (position, signal) =>
      api.get('/v1/training-sessions', { query: { ...(course && { course }), ...position }, signal }),
    staleTime: 0,
  });
  return (
    <DataTable
      query={query}
      keyOf={({ no }) => no}
      none={s('sessions.nonePlanned')}
      how={s('session.about')}
      columns={[
        [
          r('field.session'),
          ({ no, title }) => (
            <TextLink to="/training/sessions/$no" params={{ no }} size="sm" translate="no" data-row>
              {course ? no : `${no} ${title}`}
            </TextLink>
          ),
        ],
        [s('startsAt'), ({ startsAt }) => <Instant at={startsAt} />],
        [r('field.customer'), ({ customer }) => nameOf('customers', customer) ?? s('audience.staff')],
        [r('field.trainer'), ({ trainerName }) => trainerName],
        [r('field.state'), ({ state }) => <SessionBadge state={state} />],
      ]}
    />
  );
};

export const Sessions = () => {
  const { can } = useMe();
  return (
    <Stack gap="sm">
      {can('course.write') ? (
        <Group justify="end">
          <RecordHeld />
          <PlanSession />
        </Group>
      ) : null}
      {can('competence.read') ? <HeldTrainings /> : null}
      <SessionTable />
    </Stack>
  );
};
