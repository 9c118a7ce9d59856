/** The ticket's original description and attachments. */

import { Anchor, Group, Paper, Text } from '@mantine/core';
import { useT } from '../../../i18n/hooks.ts';
import { Instant } from '../../../parts/instant.tsx';
import type { TicketDetail } from '../queries.ts';

export const Report = ({ ticket }: { ticket: TicketDetail }) => {
  const t = useT();
  const { no, requester, openedAt, description, attachments, context } = ticket;
  return (
    <Paper withBorder p="sm" component="section" aria-label={t('ticket.description')}>
      <Text size="xs" c="dimmed">
        <Instant at={openedAt} /> · {requester.name}
      </Text>
      <Text size="sm" style={{ whiteSpace: 'pre-wrap', overflowWrap: 'anywhere' }}>
        {description}
      </Text>
      {context.dataScope ? (
        <Text size="sm">
          {t('ticket.affectedData')} {context.dataScope}
        </Text>
      ) : null}
      {attachments.length > 0 ? (
        <Group gap="sm" mt={4}>
          {attachments.map((sha256, i) => (
            <Anchor key={sha256} size="sm" download href={`/v1/tickets/${no}/attachments/${sha256}`}>
              {t('ticket.attachment', { n: i + 1 })}
            </Anchor>
          ))}
        </Group>
      ) : null}
    </Paper>
  );
};
