/** The list of courses, and the form that adds or changes one. */

import { Badge, Group } from '@mantine/core';
import type { Course } from '@perennial/client/client';
import { trainingMessages, trainingPages } from '@perennial/features/quality/training/messages';
import { useQuery } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import { type BodyName, postForm } from '../../../api/client.ts';
import { useMe } from '../../../api/me.ts';
import { coursesQuery, documentsQuery } from '../../../api/training.ts';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { useAudienceFields, useAudienceText } from '../../../parts/audience.tsx';
import { FilteredTable } from '../../../parts/filtered-table.tsx';
import { bind } from '../../../parts/form/bind.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import type { FieldOf, NamedField } from '../../../parts/form/fields.ts';
import { ItemLink } from './item-link.tsx';

/** What a new and an edited course have in common. */
type CourseName = BodyName<'/v1/courses'> & BodyName<'/v1/courses/{id}'>;
type CourseField = NamedField<CourseName>;

const useCourseFields = (): CourseField[] => {
  const s = useMessages(trainingPages);
  const r = useMessages(trainingMessages);
  const me = useMe();
  const { data } = useQuery(documentsQuery);
  const choices = data?.items.map(({ no, title }) => ({ value: no, label: `${no} ${title}` })) ?? [];
  const number = (name: CourseName, label: string, initially: string): CourseField => ({
    kind: 'number',
    name,
    label,
    initially,
    half: true,
  });
  return [
    { kind: 'line', name: 'title', label: r('field.title'), half: true },
    { kind: 'entry', of: 'people', name: 'owner', label: s('owner'), initially: me.id, half: true },
    { kind: 'text', name: 'description', label: s('description'), optional: true },
    {
      kind: 'many',
      name: 'documents',
      label: r('field.documents'),
      hint: s('documents.hint'),
      choices,
      optional: true,
    },
    number('passMark', r('field.passMark'), '80'),
    number('validMonths', s('validMonths'), '12'),
    number('minutes', r('field.minutes'), '120'),
    number('dueDays', s('dueDays'), '30'),
    ...useAudienceFields(),
  ];
};

export const EditCourse = ({
  course: { id, control, version: _, rev: __, ...course },
}: {
  course: Course;
}) => {
  const t = useT();
  const s = useMessages(trainingPages);
  const fields = useCourseFields();
  const more: FieldOf<'/v1/courses/{id}'>[] = [
    { kind: 'flag', name: 'retired', label: s('course.retire'), optional: true },
    { kind: 'line', name: 'reason', label: t('common.reason') },
  ];
  return (
    <DialogButton
      label={s('change')}
      submit={s('save')}
      form={bind([...fields, ...more], { ...course, owner: control?.owner, audience: control?.audience })}
      edits={`course/${id}`}
      send={(body, _key, ifMatch) =>
        postForm('/v1/courses/{id}', {
          ifMatch,
          params: { id },
          body: { documents: [], description: '', ...body },
        })
      }
      changes={['training']}
    />
  );
};

const AddCourse = () => {
  const t = useT();
  const s = useMessages(trainingPages);
  const fields = useCourseFields();
  const navigate = useNavigate();
  return (
    <DialogButton
      variant="filled"
      start="course"
      label={s('course.add')}
      form={bind(
        [
          { kind: 'line', name: 'id', label: t('common.id'), hint: s('course.id'), placeholder: 'warehouse' },
          ...fields,
        ],
        undefined,
      )}
      send={async (body) => {
        const { id } = await postForm('/v1/courses', { body });
        await navigate({ to: '/training/courses/$id', params: { id } });
      }}
      changes={['training']}
    />
  );
};

export const CourseBadges = ({ course: { retired, control } }: { course: Course }) => {
  const s = useMessages(trainingPages);
  const r = useMessages(trainingMessages);
  return retired || control?.openCauses.length ? (
    <Badge variant="light" color={retired ? 'gray' : 'orange'} miw="max-content">
      {retired ? s('course.retired') : r('affected.open')}
    </Badge>
  ) : null;
};

export const Courses = () => {
  const s = useMessages(trainingPages);
  const r = useMessages(trainingMessages);
  const { can, customer } = useMe();
  const audienceText = useAudienceText();
  return (
    <FilteredTable
      query={useQuery(coursesQuery)}
      keyOf={({ id }) => id}
      textOf={({ id, title }) => [id, title]}
      none={s('courses.none')}
      how={s(customer === undefined ? 'courses.how' : 'mine.how')}
      actions={can('course.write') && <AddCourse />}
      columns={[
        [
          r('field.course'),
          (course) => (
            <Group gap="xs">
              <ItemLink kind="course" item={course.id} title={course.title} revision={course.version} />
              <CourseBadges course={course} />
            </Group>
          ),
        ],
        ...(customer === undefined
          ? [[s('audience'), ({ control }: Course) => control && audienceText(control.audience)] as const]
          : []),
        [r('field.documents'), ({ documents }) => documents.join(', ')],
        [r('field.passMark'), ({ passMark }) => passMark],
        [s('validMonths'), ({ validMonths }) => validMonths],
      ]}
    />
  );
};
