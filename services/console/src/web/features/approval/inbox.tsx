/** Approvals as cards, the one with the nearest deadline first. */

import { Anchor, Badge, Card, Group, Stack, Text } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { useNameOf } from '../../api/directory.ts';
import { useLocale, useT } from '../../i18n/hooks.ts';
import { Instant } from '../../parts/instant.tsx';
import { Empty, Failed, Loading } from '../../parts/state.tsx';
import { type Approval, pendingQuery, waitingQuery } from './queries.ts';

const byDeadline = (a: Approval, b: Approval): number =>
  (a.deadline ?? '9').localeCompare(b.deadline ?? '9') || a.no.localeCompare(b.no);

const ApprovalCard = ({ approval }: { approval: Approval }) => {
  const t = useT();
  const entryName = useNameOf();
  const locale = useLocale();
  const { no, title, statement, author, deadline, missing, waitsForMe, customer } = approval;
  return (
    <Card withBorder padding="sm" component="article" aria-label={`${no} ${title}`}>
      <Group justify="space-between" gap="xs">
        <Anchor component={Link} to={`/approvals/${no}`} fw={600} size="sm">
          {no}
        </Anchor>
        {approval.policy.retrospective || approval.breakGlass ? (
          <Badge size="sm" color="red" variant="light" mr="auto">
            {t('riskClass.emergency')}
          </Badge>
        ) : null}
        {waitsForMe ? (
          <Badge size="sm" color="orange" variant="light" tt="none">
            {t('common.awaitingYourSignature')}
          </Badge>
        ) : null}
      </Group>
      <Text size="sm" fw={500}>
        {title.replace(`${approval.subject.id}: `, '')}
      </Text>
      <Text size="sm" lineClamp={2}>
        {statement[locale]}
      </Text>
      <Text size="xs" c="dimmed" mt={6}>
        {[entryName('customers', customer), t('inbox.requester', { name: author.name })]
          .filter(Boolean)
          .join(' · ')}
        {deadline ? (
          <>
            {' · '}
            {t('common.due')} <Instant at={deadline} />
          </>
        ) : null}
      </Text>
      <Text size="xs" c="dimmed">
        {t('common.awaiting', { roles: missing.map(({ role }) => t(`role.${role}`)).join(', ') })}
      </Text>
    </Card>
  );
};

export const Inbox = ({ all, hideEmpty }: { all: boolean; hideEmpty?: boolean }) => {
  const t = useT();
  const { data, error, refetch } = useQuery({
    ...(all ? pendingQuery : waitingQuery),
    refetchInterval: 10_000,
  });
  if (error) return <Failed error={error} retry={() => void refetch()} />;
  if (!data) return <Loading />;
  if (data.length === 0)
    return hideEmpty ? null : <Empty title={t('inbox.empty')}>{t('inbox.emptyHint')}</Empty>;
  return (
    <Stack gap="sm">
      {data.toSorted(byDeadline).map((approval) => (
        <ApprovalCard key={approval.no} approval={approval} />
      ))}
    </Stack>
  );
};
