/** A person's roles and training records. */
import { Badge, Group, Stack, Text } from '@mantine/core';
import type { PersonOverview } from '@perennial/client/client';
import { requiredCourse } from '@perennial/domain/platform/access/training';
import { setupMessages } from '@perennial/messages/platform/setup';
import { useQuery } from '@tanstack/react-query';
import { useMe } from '../../../api/me.ts';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import { given } from '../../../parts/form/fields.ts';
import { useInstant } from '../../../parts/instant.tsx';
import { Section } from '../../../parts/section.tsx';
import { Failed } from '../../../parts/state.tsx';
import { auditPeriodFields, auditPeriodIn } from '../key/index.ts';
import { dateIn, inOneYear, roleChoices } from './fields.ts';
import { auditGrantsQuery, grantRole, recordTraining, revokeRole, trainingQuery } from './queries.ts';

type Props = { person: PersonOverview };

const AuditPeriods = ({ person: { id } }: Props) => {
  const t = useT();
  const instant = useInstant();
  const { data, error } = useQuery({ ...auditGrantsQuery, enabled: useMe().can('auditor.grant') });
  if (error) return <Failed error={error} />;
  return data?.items
    .filter(({ person, inForce }) => person === id && inForce)
    .map((grant) => (
      <Text key={grant.id} size="xs" c="dimmed">
        {t('auditPeriod.shown', { from: instant(grant.from), to: instant(grant.to) })}
      </Text>
    ));
};

export const Roles = ({ person }: Props) => {
  const t = useT();
  const s = useMessages(setupMessages);
  const me = useMe();
  const instant = useInstant();
  const { id, customer, roles, status } = person;
  const training = useQuery(trainingQuery(id)).data?.items;
  const isTrained = training?.some(
    ({ course, expiresAt }) => course === 'signing' && Date.parse(expiresAt) > Date.now(),
  );
  const reason = { kind: 'line', name: 'reason', label: t('common.reason') } as const;
  return (
    <Section
      title={s('person.roles')}
      actions={
        me.can('person.manage') && me.id !== id && status !== 'deactivated' ? (
          <DialogButton
            label={t('people.grant')}
            intro={
              isTrained ? undefined : (
                <Text size="sm" c="dimmed">
                  {s('training.first')}
                </Text>
              )
            }
            form={{
              fields: [
                {
                  kind: 'pick',
                  name: 'role',
                  label: t('common.role'),
                  choices: roleChoices(t, customer === undefined).filter(
                    ({ value }) => isTrained || !Object.hasOwn(requiredCourse, value),
                  ),
                  half: true,
                },
                {
                  kind: 'date',
                  name: 'expiresAt',
                  label: s('person.roleUntil'),
                  initially: inOneYear(),
                  half: true,
                },
                ...auditPeriodFields(t),
                reason,
              ],
              bodyOf: (values) => ({
                ...given(values, 'role', 'expiresAt', 'reason'),
                ...auditPeriodIn(values),
              }),
            }}
            send={(body) => grantRole(id, body)}
            changes={[]}
          />
        ) : null
      }
    >
      {roles.length === 0 ? (
        <Text size="sm" c="dimmed">
          {s('person.noRoles')}
        </Text>
      ) : null}
      {roles.map((grant) => (
        <Group key={grant.id} justify="space-between" wrap="nowrap">
          <Stack gap={0}>
            <Text size="sm" fw={500}>
              {t(`role.${grant.role}`)}
            </Text>
            <Text size="xs" c="dimmed">
              {s('person.grantedUntil', { time: instant(grant.expiresAt), reason: grant.reason })}
            </Text>
            {grant.role === 'auditor' ? <AuditPeriods person={person} /> : null}
          </Stack>
          {me.can('person.manage') && me.id !== id ? (
            <DialogButton
              label={t('people.revoke')}
              aria-label={`${t('people.revoke')}: ${t(`role.${grant.role}`)}`}
              miw="max-content"
              form={{ fields: [reason], bodyOf: (values) => given(values, 'reason') }}
              send={(body) => revokeRole(person, grant, body.reason)}
              changes={[]}
            />
          ) : null}
        </Group>
      ))}
    </Section>
  );
};

export const Training = ({ person: { id } }: Props) => {
  const t = useT();
  const s = useMessages(setupMessages);
  const me = useMe();
  const instant = useInstant();
  const { data, error } = useQuery(trainingQuery(id));
  return (
    <Section
      title={s('training.title')}
      actions={
        me.can('training.write') && me.id !== id ? (
          <DialogButton
            label={s('training.add')}
            form={{
              fields: [
                {
                  kind: 'line',
                  name: 'course',
                  label: s('training.course'),
                  hint: s('training.courseHint'),
                  initially: 'signing',
                  half: true,
                },
                { kind: 'line', name: 'version', label: t('common.version'), initially: '1', half: true },
                { kind: 'date', name: 'date', label: s('training.passed'), initially: dateIn(0), half: true },
                {
                  kind: 'date',
                  name: 'expiresAt',
                  label: s('training.validUntil'),
                  initially: inOneYear(),
                  half: true,
                },
              ],
              bodyOf: (values) => given(values, 'course', 'version', 'date', 'expiresAt'),
            }}
            send={(body) => recordTraining(id, body)}
            changes={['admin']}
          />
        ) : null
      }
    >
      {error ? <Failed error={error} /> : null}
      {data?.items.length === 0 ? (
        <Text size="sm" c="dimmed">
          {s('training.none')}
        </Text>
      ) : null}
      {data?.items
        .toSorted((a, b) => b.date.localeCompare(a.date))
        .map(({ id: record, course, version, date, expiresAt }) => {
          const isValid = Date.parse(expiresAt) > Date.now();
          return (
            <Group key={record} justify="space-between" wrap="nowrap">
              <Stack gap={0}>
                <Text size="sm" fw={500}>
                  {s('training.name', {
                    course: course === 'signing' ? s('training.signing') : course,
                    version,
                  })}
                </Text>
                <Text size="xs" c="dimmed">{`${instant(date)} – ${instant(expiresAt)}`}</Text>
              </Stack>
              <Badge size="sm" variant="light" color={isValid ? 'teal' : 'gray'} miw="max-content">
                {s(isValid ? 'training.valid' : 'training.expired')}
              </Badge>
            </Group>
          );
        })}
    </Section>
  );
};
