/** The major incident, the problems, and the tickets that are linked with or merged into this one. */

import { CloseButton, Group, Text } from '@mantine/core';
import { IconFlame, IconGitMerge, IconLink, IconZoomQuestion, type TablerIcon } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { api } from '../../../../api/client.ts';
import { useMe } from '../../../../api/me.ts';
import { useT } from '../../../../i18n/hooks.ts';
import { TextLink } from '../../../../parts/links.tsx';
import { errorText } from '../../../../parts/state.tsx';
import { ProblemState, useProblemsOf } from '../../../prevention/problem/index.ts';
import { icon } from '../look.ts';
import { type TicketDetail, ticketQuery, useTicketCommand } from '../queries.ts';
import { StateBadge } from '../state-badge.tsx';
import { Section } from './section.tsx';

const Row = ({ icon: Icon, children }: { icon: TablerIcon; children: ReactNode }) => (
  <Group gap={6} wrap="nowrap" mih={24} style={{ overflowWrap: 'anywhere' }}>
    <Icon {...icon} size={14} style={{ flex: 'none' }} color="var(--mantine-color-dimmed)" />
    {children}
  </Group>
);

const Other = ({ no, icon: symbol, onRemove }: { no: string; icon: TablerIcon; onRemove?: () => void }) => {
  const t = useT();
  const { data } = useQuery(ticketQuery(no));
  return (
    <Row icon={symbol}>
      <TextLink
        to="/tickets/$no"
        params={{ no }}
        size="sm"
        lineClamp={2}
        flex={1}
        translate="no"
        title={data?.title}
      >
        {no} {data?.title}
      </TextLink>
      {data ? <StateBadge ticket={data} /> : null}
      {onRemove ? (
        <CloseButton
          size={24}
          iconSize={13}
          aria-label={t('ticket.remove', { name: no })}
          onClick={onRemove}
        />
      ) : null}
    </Row>
  );
};

const Incident = ({ no }: { no: string }) => {
  const { data } = useQuery({
    queryKey: ['major-incidents', 'one', no],
    queryFn: ({ signal }) => api.get('/v1/major-incidents/{no}', { params: { no }, signal }),
  });
  return (
    <Row icon={IconFlame}>
      <TextLink to="/major-incidents/$no" params={{ no }} size="sm" lineClamp={2} translate="no">
        {no} {data?.title}
      </TextLink>
    </Row>
  );
};

export const LinkedTickets = ({ ticket }: { ticket: TicketDetail }) => {
  const t = useT();
  const { can } = useMe();
  const { mutate, error } = useTicketCommand(ticket.no);
  const { linked = [], mergedFrom = [] } = ticket;
  const incident = can('major-incident.read') ? ticket.majorIncident : undefined;
  const mayUnlink = can('command:unlink') && !ticket.milestones.archivedAt;
  const problems = useProblemsOf(ticket.no);
  if (!incident && linked.length + mergedFrom.length + problems.length === 0) return null;
  return (
    <Section title={t('ticket.linked')}>
      {incident ? <Incident no={incident} /> : null}
      {problems.map(({ no, title, state }) => (
        <Row key={no} icon={IconZoomQuestion}>
          <TextLink to="/problems/$no" params={{ no }} size="sm" lineClamp={2} flex={1} translate="no">
            {no} {title}
          </TextLink>
          <ProblemState state={state} />
        </Row>
      ))}
      {mergedFrom.map((no) => (
        <Other key={no} no={no} icon={IconGitMerge} />
      ))}
      {linked.map((no) => (
        <Other
          key={no}
          no={no}
          icon={IconLink}
          onRemove={
            mayUnlink
              ? () => mutate({ command: 'unlink', body: { ticket: no }, key: crypto.randomUUID() })
              : undefined
          }
        />
      ))}
      {error ? (
        <Text size="xs" c="red" role="alert">
          {errorText(error, t)}
        </Text>
      ) : null}
    </Section>
  );
};
