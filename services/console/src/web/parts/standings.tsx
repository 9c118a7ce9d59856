/** Who has read or learned what. Shared by the pages of documents and of courses. */
import { Anchor, Badge, Group, Text } from '@mantine/core';
import type { Standing } from '@perennial/client/client';
import { effectMethods, effectResults } from '@perennial/domain/platform/people/training/rules';
import { trainingMessages, trainingPages } from '@perennial/features/quality/training/messages';
import { isMet } from '@perennial/features/quality/training/rules';
import { dateText } from '@perennial/messages/format/time';
import { defaultTimeZone } from '@perennial/messages/format/zone';
import { queryOptions, useQuery } from '@tanstack/react-query';
import { api, postForm } from '../api/client.ts';
import { useNameOf } from '../api/directory.ts';
import { useMe } from '../api/me.ts';
import { useLocale, useMessages } from '../i18n/hooks.ts';
import { FilteredTable } from './filtered-table.tsx';
import { bind } from './form/bind.ts';
import { choicesOf } from './form/choices.ts';
import { DialogButton } from './form/dialog-button.tsx';
import { Section } from './section.tsx';

type Filter = { person?: string; item?: string; customer?: string; staff?: 'true'; date?: string };

export const standingsQuery = (query: Filter) =>
  queryOptions({
    queryKey: ['training', 'standings', query],
    queryFn: ({ signal }) => api.get('/v1/competence', { query, signal }),
    staleTime: 0,
  });

/** Due dates and training records are dated in the default time zone. */
export const dayOf = (instant: string): string => dateText(instant, defaultTimeZone);

const colors = {
  competent: 'teal',
  read: 'blue',
  expiring: 'orange',
  due: 'orange',
  overdue: 'red',
  lapsed: 'gray',
};

export const StandingBadge = ({ state }: Pick<Standing, 'state'>) => (
  <Badge variant="light" color={colors[state]} miw="max-content">
    {useMessages(trainingMessages)(`standing.${state}`)}
  </Badge>
);

/** When it was read, until when it is valid, or why and by when it is due. */
export const useStandingText = (): ((standing: Standing, brief?: true) => string) => {
  const s = useMessages(trainingPages);
  const r = useMessages(trainingMessages);
  return ({ kind, state, reason, dueOn, record }, brief) => {
    if (record && isMet(state))
      return kind === 'reading' ? dayOf(record.date) : s('validUntil', { date: dayOf(record.expiresAt) });
    return [!brief && reason && r(`reason.${reason}`), dueOn && s('dueBy', { date: dueOn })]
      .filter(Boolean)
      .join(' · ');
  };
};

export const CertificateLink = ({ record }: { record: string }) => {
  const r = useMessages(trainingMessages);
  const lang = useLocale();
  const { can } = useMe();
  return can('report.export') ? (
    <Anchor
      href={`/exports/certificate.pdf?${new URLSearchParams({ record, lang })}`}
      size="sm"
      underline="always"
    >
      {r('certificate')}
    </Anchor>
  ) : null;
};

const Effect = ({ standing: { record, person, name } }: { standing: Standing }) => {
  const s = useMessages(trainingPages);
  const r = useMessages(trainingMessages);
  const me = useMe();
  if (record?.effect)
    return `${r(`effect.${record.effect.result}`)} · ${r(`effect.${record.effect.method}`)}`;
  if (!record || !me.can('training.evaluate') || me.id === person) return null;
  const choices = (values: readonly (typeof effectMethods | typeof effectResults)[number][]) =>
    choicesOf(values, (one) => r(`effect.${one}`));
  return (
    <DialogButton
      size="compact-xs"
      miw="max-content"
      label={s('evaluate')}
      aria-label={`${s('evaluate')}: ${name}`}
      intro={s('evaluate.about', { name })}
      form={bind(
        [
          {
            kind: 'pick',
            name: 'method',
            label: r('field.method'),
            choices: choices(effectMethods),
            half: true,
          },
          {
            kind: 'pick',
            name: 'result',
            label: r('field.effect'),
            choices: choices(effectResults),
            half: true,
          },
          { kind: 'text', name: 'note', label: s('evaluate.note') },
        ],
        undefined,
      )}
      send={(body) => postForm('/v1/training/{id}/effect', { params: { id: record.id }, body })}
      changes={['training']}
    />
  );
};

/** The readers of a document, or the trainees of a course. */
export const People = ({ item, kind }: Pick<Standing, 'item' | 'kind'>) => {
  const s = useMessages(trainingPages);
  const r = useMessages(trainingMessages);
  const nameOf = useNameOf();
  const textOf = useStandingText();
  const query = useQuery(standingsQuery({ item }));
  const required = query.data?.items.filter((one) => one.required) ?? [];
  const done = required.filter(({ state }) => isMet(state)).length;
  const results = ({ record }: Standing) =>
    record && (
      <Group gap="sm" miw="max-content">
        {record.assessment?.score}
        <CertificateLink record={record.id} />
      </Group>
    );
  return (
    <Section
      title={s(`people.${kind}`)}
      actions={
        required.length > 0 && (
          <Text size="sm">{s(`progress.${kind}`, { done, total: required.length })}</Text>
        )
      }
    >
      <FilteredTable
        query={query}
        keyOf={({ person }) => person}
        textOf={({ name, customer, state }) => [name, nameOf('customers', customer), r(`standing.${state}`)]}
        none={s('people.none')}
        columns={[
          [r('field.person'), ({ name }) => <span translate="no">{name}</span>],
          [r('field.customer'), ({ customer }) => nameOf('customers', customer) ?? s('audience.staff')],
          [r('field.state'), ({ state }) => <StandingBadge state={state} />],
          [s('details'), (one) => textOf(one)],
          ...(kind === 'course'
            ? ([
                [r('field.score'), results],
                [r('field.effect'), (one: Standing) => <Effect standing={one} />],
              ] as const)
            : []),
        ]}
      />
    </Section>
  );
};
