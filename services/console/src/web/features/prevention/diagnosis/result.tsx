import { Alert, Anchor, Badge, Group, Loader, Stack, Text } from '@mantine/core';
import type { Diagnosis } from '@perennial/client/client';
import { severityNames } from '@perennial/domain/desk/chat/rules';
import { diagnosisMessages } from '@perennial/features/prevention/diagnosis/messages';
import { chatMessages } from '@perennial/messages/desk/chat';
import { selfServiceMessages } from '@perennial/messages/desk/self-service';
import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { api, background, postForm } from '../../../api/client.ts';
import { useNameOf } from '../../../api/directory.ts';
import { useClockName, useMessages, useT } from '../../../i18n/hooks.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import { given } from '../../../parts/form/fields.ts';
import { useInstant } from '../../../parts/instant.tsx';
import { LevelBadge } from '../../../parts/level-badge.tsx';
import { Section } from '../../../parts/section.tsx';
import { Failed, Loading } from '../../../parts/state.tsx';
import { Findings, verdictColors } from './findings.tsx';

export const TicketStatus = ({
  ticket: { no, level, state, due },
}: {
  ticket: NonNullable<Diagnosis['ticket']>;
}) => {
  const t = useT();
  const s = useMessages(selfServiceMessages);
  const instant = useInstant();
  const clockName = useClockName();
  return (
    <Group gap={6}>
      <Anchor component={Link} to={`/tickets/${no}`} size="sm" fw={600}>
        {no}
      </Anchor>
      <LevelBadge level={level} />
      <Badge size="sm" variant="light" color="gray">
        {t(`ticketState.${state}`)}
      </Badge>
      {due ? (
        <Text size="xs" c="dimmed">
          {s('diagnosis.due', { clock: clockName(due.clock), at: instant(due.dueAt) })}
        </Text>
      ) : null}
    </Group>
  );
};

const OpenTicket = ({ diagnosis: { id, verdict } }: { diagnosis: Diagnosis }) => {
  const s = useMessages(selfServiceMessages);
  const c = useMessages(chatMessages);
  const choices = severityNames.map((value) => ({ value, label: c(`impact.${value}`) }));
  return (
    <DialogButton
      size="sm"
      w="fit-content"
      variant={verdict === 'fault' || verdict === 'inconclusive' ? 'filled' : 'default'}
      label={s('diagnosis.openTicket')}
      submit={s('diagnosis.submit')}
      form={{
        fields: [
          { kind: 'radios', name: 'severity', label: c('askImpact'), choices, initially: 'user' },
          { kind: 'text', name: 'text', label: s('diagnosis.more'), optional: true },
        ],
        bodyOf: (values) => given(values, 'severity', 'text'),
      }}
      send={(body) => postForm('/v1/diagnoses/{id}/ticket', { params: { id }, body })}
      changes={['diagnoses']}
    />
  );
};

export const Result = ({ id }: { id: string }) => {
  const s = useMessages(selfServiceMessages);
  const d = useMessages(diagnosisMessages);
  const nameOf = useNameOf();
  const instant = useInstant();
  const { data, error, refetch } = useQuery({
    queryKey: ['diagnoses', id],
    queryFn: ({ signal }) => api.get('/v1/diagnoses/{id}', { params: { id }, signal, headers: background }),
    refetchInterval: ({ state }) => (state.data && !state.data.verdict ? 500 : 30_000),
  });
  if (!data) return error ? <Failed error={error} retry={() => void refetch()} /> : <Loading />;
  const { verdict, checkedAt, articles = [], ticket, reported } = data;
  return (
    <>
      <Section title={d(`symptom.${data.symptom}`)}>
        <Text size="sm" c="dimmed" mt={-8} translate="no">
          {[nameOf('sites', data.site), nameOf('modules', data.module), data.note]
            .filter(Boolean)
            .join(' · ')}
        </Text>
        {verdict ? (
          <Alert role="status" color={verdictColors[verdict]} title={d(`verdict.${verdict}`)}>
            {reported
              ? null
              : s(checkedAt || verdict === 'fault' ? `diagnosis.${verdict}` : 'diagnosis.noChecks')}
          </Alert>
        ) : (
          <Group gap="xs" role="status">
            <Loader size="xs" />
            <Text size="sm">{s('diagnosis.running')}</Text>
          </Group>
        )}
        <Findings diagnosis={data} />
        {checkedAt && verdict ? (
          <Text size="xs" c="dimmed">
            {s('diagnosis.checkedAt', { at: instant(checkedAt) })}
          </Text>
        ) : null}
        {reported ? null : <OpenTicket diagnosis={data} />}
      </Section>
      {reported ? (
        <Section title={s('diagnosis.ticket')}>
          {ticket ? <TicketStatus ticket={ticket} /> : <Text size="sm">{s('diagnosis.waiting')}</Text>}
        </Section>
      ) : null}
      {articles.length > 0 ? (
        <Section title={s('diagnosis.articles')}>
          <Stack gap={6} translate="no">
            {articles.map(({ no, title }) => (
              <Anchor key={no} component={Link} to={`/knowledge/${no}`} size="sm">
                {no} {title}
              </Anchor>
            ))}
          </Stack>
        </Section>
      ) : null}
    </>
  );
};
