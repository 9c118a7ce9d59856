/** A ticket's remote sessions and visits, in its side panel. */
import { Anchor, Group, Stack, Text, Title } from '@mantine/core';
import type { TicketDetail, Visit } from '@perennial/client/client';
import { isEnded } from '@perennial/domain/desk/ticket/rules';
import { fieldSupportMessages } from '@perennial/features/billing/field-work/messages';
import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { postDynamicForm } from '../../../api/client.ts';
import { useMe } from '../../../api/me.ts';
import { useMessages } from '../../../i18n/hooks.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import { Failed } from '../../../parts/state.tsx';
import { DiagnosisEvidence } from '../../prevention/diagnosis/index.ts';
import { ArrivalDue, VisitState } from './badges.tsx';
import { changes, formOf, sessionsQuery, visitsQuery } from './queries.ts';
import { Session } from './session.tsx';

const VisitLine = ({ visit }: { visit: Visit }) => {
  const f = useMessages(fieldSupportMessages);
  const { id, state, purpose, engineerName, arrivalDueAt } = visit;
  return (
    <Stack gap={2} style={{ overflowWrap: 'anywhere' }}>
      <Group gap={6} justify="space-between">
        <Anchor component={Link} to={`/visits/${id}`} size="sm" fw={500}>
          {f('visit.name')} <span translate="no">{id.split('-').at(-1)}</span>
        </Anchor>
        <VisitState state={state} />
      </Group>
      <Text size="sm" translate="no" lineClamp={2}>
        {purpose}
      </Text>
      <Text size="xs" c="dimmed">
        <span translate="no">{engineerName}</span> {arrivalDueAt ? `· ${f('visit.arrivalDue')} ` : null}
        <ArrivalDue visit={visit} />
      </Text>
    </Stack>
  );
};

const lines = {
  read: String,
  write: (text: string) => text.split('\n').filter((line) => line.trim() !== ''),
};

const AddButtons = ({
  ticket: { no, title, assignee },
  isDispatched,
}: {
  ticket: TicketDetail;
  isDispatched: boolean;
}) => {
  const f = useMessages(fieldSupportMessages);
  const purpose = { kind: 'line', name: 'purpose', label: f('purpose'), initially: title } as const;
  const time = { kind: 'instant', optional: true, half: true } as const;
  return (
    <Group gap={6}>
      <DialogButton
        label={f('session.name')}
        title={f('session.request')}
        submit={f('session.request')}
        intro={<Text size="sm">{f('session.requestHint')}</Text>}
        form={formOf(
          { kind: 'line', name: 'tool', label: f('session.tool'), placeholder: f('session.toolExample') },
          purpose,
        )}
        send={(body, idempotencyKey) =>
          postDynamicForm('/v1/tickets/{no}/remote-sessions', { params: { no }, body, idempotencyKey })
        }
        changes={changes}
      />
      <DialogButton
        label={f('visit.dispatch')}
        disabled={isDispatched}
        form={formOf(
          { kind: 'entry', of: 'people', name: 'engineer', label: f('engineer'), initially: assignee },
          purpose,
          { ...time, name: 'requestedAt', label: f('visit.requestedAt'), hint: f('visit.requestedHint') },
          { ...time, name: 'plannedAt', label: f('visit.plannedAt') },
          {
            kind: 'text',
            name: 'checklist',
            label: f('visit.checklist'),
            hint: f('visit.checklistHint'),
            optional: true,
            codec: lines,
          },
        )}
        send={(body, idempotencyKey) =>
          postDynamicForm('/v1/tickets/{no}/visits', { params: { no }, body, idempotencyKey })
        }
        changes={changes}
      />
    </Group>
  );
};

const FieldWork = ({ ticket }: { ticket: TicketDetail }) => {
  const f = useMessages(fieldSupportMessages);
  const { can } = useMe();
  const query = { ticket: ticket.no };
  const [sessions, visits] = [useQuery(sessionsQuery(query)), useQuery(visitsQuery(query))];
  const error = sessions.error ?? visits.error;
  const mayAdd = can('field-work.write') && !isEnded(ticket.state);
  if (!mayAdd && !error && !sessions.data?.items.length && !visits.data?.items.length) return null;
  return (
    <Stack gap={10} component="section" aria-label={f('panel')}>
      <Title order={2}>{f('panel')}</Title>
      {error ? <Failed error={error} /> : null}
      {sessions.data?.items.map((session) => (
        <Session key={session.id} session={session} />
      ))}
      {visits.data?.items.map((visit) => (
        <VisitLine key={visit.id} visit={visit} />
      ))}
      {mayAdd ? (
        <AddButtons
          ticket={ticket}
          isDispatched={visits.data?.items.some(({ state }) => state === 'dispatched') ?? false}
        />
      ) : null}
    </Stack>
  );
};

export const SupportPanel = ({ ticket }: { ticket: TicketDetail }) => (
  <>
    {ticket.channel === 'self-diagnosis' ? <DiagnosisEvidence no={ticket.no} /> : null}
    {useMe().can('field-work.read') ? <FieldWork ticket={ticket} /> : null}
  </>
);
