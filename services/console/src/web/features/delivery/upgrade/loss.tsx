/** What a site's rollback would discard, or has discarded. */
import { Alert, Code, List, Stack, Text } from '@mantine/core';
import { deliveryMessages } from '@perennial/messages/delivery/pages';
import { useMessages } from '../../../i18n/hooks.ts';
import { useInstant } from '../../../parts/instant.tsx';
import { SubjectLink } from '../../../parts/subject-link.tsx';
import type { SiteUpgrade } from './queries.ts';

export const Loss = ({ site: { heldRollback, rollback } }: { site: SiteUpgrade }) => {
  const d = useMessages(deliveryMessages);
  const instant = useInstant();
  const { loss, approval } = heldRollback ?? rollback ?? {};
  if (heldRollback && !loss) return <Alert role="status">{d('loss.counting')}</Alert>;
  if (!loss || (!heldRollback && !loss.backup && !rollback?.endedAt)) return null;
  return (
    <Alert
      color="red"
      role="note"
      title={d(heldRollback || !rollback?.endedAt ? 'loss.held' : 'loss.discarded')}
    >
      <Stack gap="xs" style={{ overflowWrap: 'anywhere' }}>
        <Text size="sm">
          {d('loss.period', { since: instant(loss.since), until: instant(loss.countedAt) })}
        </Text>
        <List size="sm">
          {loss.discards?.map((line) => (
            <List.Item key={line}>{line}</List.Item>
          ))}
        </List>
        {heldRollback ? (
          <Text size="sm">{d('loss.choices')}</Text>
        ) : (
          <Text size="sm">
            {d('loss.backup')} <Code>{loss.backup ?? '-'}</Code>
          </Text>
        )}
        {approval ? (
          <Text size="sm">
            {d('loss.approval')} <SubjectLink type="approval" id={approval} />
          </Text>
        ) : null}
      </Stack>
    </Alert>
  );
};
