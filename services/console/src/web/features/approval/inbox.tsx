/** Approvals as cards, the one with the nearest deadline first. */
import { Anchor, Badge, Card, Group, Stack, Text } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { Instant } from '../../parts/instant.tsx';
import { Empty, Failed, Loading } from '../../parts/state.tsx';
import { useLang, useWords } from '../../words/lang.tsx';
import { useNames } from '../../words/names.ts';
import { words } from '../../words/words.ts';
import { useNameOf } from '../register/directory.ts';
import { type Approval, pendingQuery, waitingQuery } from './queries.ts';

const said = words({
  none: ['没有等待您签署的审批', 'Nothing waits for your signature'],
  later: [
    '新的审批会出现在这里，并通过邮件通知您。',
    'Whatever you are asked to sign appears here, and you are told by mail.',
  ],
  by: [(name: string) => `作者 ${name}`, (name: string) => `by ${name}`],
  until: ['截止', 'until'],
  mine: ['等待您签署', 'Waits for you'],
  missing: [(roles: string) => `缺少：${roles}`, (roles: string) => `missing: ${roles}`],
});

const byDeadline = (a: Approval, b: Approval): number =>
  (a.deadline ?? '9').localeCompare(b.deadline ?? '9') || a.no.localeCompare(b.no);

const ApprovalCard = ({ approval }: { approval: Approval }) => {
  const w = useWords(said);
  const nameOf = useNames();
  const entryName = useNameOf();
  const { lang } = useLang();
  const { no, title, statement, author, deadline, missing, waitsForMe, customer } = approval;
  return (
    <Card withBorder padding="sm" component="article" aria-label={`${no} ${title}`}>
      <Group justify="space-between" gap="xs">
        <Anchor component={Link} to={`/approvals/${no}`} fw={600} size="sm">
          {no}
        </Anchor>
        {waitsForMe ? (
          <Badge size="sm" color="orange" variant="light" tt="none">
            {w.mine}
          </Badge>
        ) : null}
      </Group>
      <Text size="sm" fw={500}>
        {title}
      </Text>
      <Text size="sm" lineClamp={2}>
        {statement[lang === 'zh-CN' ? 'zh-CN' : 'en']}
      </Text>
      <Text size="xs" c="dimmed" mt={6}>
        {[entryName('customers', customer), w.by(author.name)].filter(Boolean).join(' · ')}
        {deadline ? (
          <>
            {' · '}
            {w.until} <Instant at={deadline} />
          </>
        ) : null}
      </Text>
      <Text size="xs" c="dimmed">
        {w.missing(missing.map(({ role }) => nameOf('role', role)).join(', '))}
      </Text>
    </Card>
  );
};

export const Inbox = ({ all }: { all: boolean }) => {
  const w = useWords(said);
  const { data, error, refetch } = useQuery({
    ...(all ? pendingQuery : waitingQuery),
    refetchInterval: 10_000,
  });
  if (error) return <Failed error={error} retry={() => void refetch()} />;
  if (!data) return <Loading />;
  if (data.length === 0) return <Empty title={w.none}>{w.later}</Empty>;
  return (
    <Stack gap="sm">
      {data.toSorted(byDeadline).map((approval) => (
        <ApprovalCard key={approval.no} approval={approval} />
      ))}
    </Stack>
  );
};
