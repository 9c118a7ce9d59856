/** Related records: open tickets and recent changes at the site, interfaces and contacts. */

import { Group, Stack, Text } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { useT } from '../../../../i18n/hooks.ts';
import { Facts } from '../../../../parts/facts.tsx';
import { When } from '../../../../parts/instant.tsx';
import { SubjectLink } from '../../../../parts/subject-link.tsx';
import { siteChangesQuery, type TicketDetail } from '../queries.ts';
import { useNamesOn } from './names.ts';
import { Section } from './section.tsx';

const shownChanges = 3;

const Changes = ({ changes }: { changes: readonly { no: string; what: string; at: string }[] }) => (
  <Stack gap={4}>
    {changes.map(({ no, what, at }) => (
      <Text key={no} size="sm">
        {what}
        <Text span display="block" size="xs" c="dimmed">
          <When at={at} /> {no.startsWith('T-') ? <SubjectLink type="ticket" id={no} /> : null}
        </Text>
      </Text>
    ))}
  </Stack>
);

const links = (type: 'ticket' | 'migration' | 'upgrade', numbers: readonly string[]): ReactNode[] =>
  numbers.map((no) => <SubjectLink key={no} type={type} id={no} />);

export const Surroundings = ({ ticket }: { ticket: TicketDetail }) => {
  const t = useT();
  const nameOf = useNamesOn(ticket.no);
  const { openTickets, runningWork, interfaces, counterpart, lastChange } = ticket.context;
  const { data: history } = useQuery(siteChangesQuery(ticket));
  const known = history?.items.slice(0, shownChanges) ?? (lastChange ? [lastChange] : []);
  // The changes at a default site would point to the wrong cause.
  const changes = ticket.sources.site === 'unknown' ? [] : known;
  const answers = counterpart && 'person' in counterpart.vendor ? counterpart.vendor.person : undefined;
  const others = counterpart?.customer;
  if (!counterpart && changes.length + openTickets.length + runningWork.length + interfaces.length === 0)
    return null;
  return (
    <Section title={t('related.title')}>
      <Facts
        rows={[
          [t('related.changes'), changes.length > 0 && <Changes key="changes" changes={changes} />],
          [
            t('related.openTickets'),
            openTickets.length > 0 && <Group gap="xs">{links('ticket', openTickets)}</Group>,
          ],
          [
            t('related.runs'),
            runningWork.length > 0 && (
              <Group gap="xs">
                {runningWork.flatMap((no) => links(no.startsWith('U') ? 'upgrade' : 'migration', [no]))}
              </Group>
            ),
          ],
          [
            t('related.interfaces'),
            interfaces.map(({ id, kind, owner }) => `${kind} ${id} (${owner})`).join(', '),
          ],
          [t('related.vendorContact'), answers && nameOf('people', answers)],
          [
            t('related.customerContact'),
            others && [others.name, others.phone, others.email].filter(Boolean).join(' · '),
          ],
        ]}
      />
    </Section>
  );
};
