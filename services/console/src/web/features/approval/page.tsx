/** One approval: what it is about and the decision on one side; who signed, and what was decided before, on the other. */
import { Badge, Code, Grid, Stack, Title } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { getRouteApi } from '@tanstack/react-router';
import { Facts } from '../../parts/facts.tsx';
import { Instant } from '../../parts/instant.tsx';
import { PageTitle } from '../../parts/page-title.tsx';
import { Failed, Loading } from '../../parts/state.tsx';
import { SubjectLink } from '../../parts/subject-link.tsx';
import { useWords } from '../../words/lang.tsx';
import { useNames } from '../../words/names.ts';
import { words } from '../../words/words.ts';
import { useNameOf } from '../register/directory.ts';
import { PlanWarnings } from '../upgrade/plan-warnings.tsx';
import { upgradeQuery } from '../upgrade/queries.ts';
import { approvalColors, History } from './history.tsx';
import { type Approval, approvalQuery } from './queries.ts';
import { Seats } from './signatures.tsx';
import { Signing } from './signing.tsx';
import { Statement } from './statement.tsx';

const said = words({
  about: ['所属', 'About'],
  customer: ['客户', 'Customer'],
  author: ['作者', 'Author'],
  record: ['记录', 'Record'],
  hash: ['记录哈希', 'Hash of the record'],
  policy: ['审批策略', 'Policy'],
  opened: ['发起时间', 'Asked for'],
  deadline: ['截止时间', 'Deadline'],
  window: ['执行窗口', 'Approved for'],
  reviewBy: ['事后复核截止', 'To be reviewed by'],
  reviewed: ['事后复核', 'Reviewed by'],
  signatures: ['签名', 'Signatures'],
  history: ['此前的决定', 'Decisions before'],
});

const { useParams } = getRouteApi('/approvals/$no');

const About = ({ approval }: { approval: Approval }) => {
  const w = useWords(said);
  const nameOf = useNameOf();
  const { subject, record, policy, window } = approval;
  const due = approval.breakGlass ?? approval.retrospective;
  return (
    <Facts
      rows={[
        [w.about, <SubjectLink key="subject" {...subject} />],
        [w.customer, nameOf('customers', approval.customer)],
        [w.author, approval.author.name],
        [w.record, `${record.type} ${record.id} v${record.version}`],
        [w.hash, <Code key="hash">{record.hash}</Code>],
        [w.policy, `${policy.id} v${policy.version}`],
        [w.opened, <Instant key="opened" at={approval.openedAt} />],
        [w.deadline, approval.deadline && <Instant key="deadline" at={approval.deadline} />],
        [
          w.window,
          window && (
            <span key="window">
              <Instant at={window.from} /> – <Instant at={window.to} />
            </span>
          ),
        ],
        [w.reviewBy, due && !due.review && <Instant key="due" at={due.reviewDueAt} />],
        [w.reviewed, due?.review?.by.name],
      ]}
    />
  );
};

const UpgradeWarnings = ({ no }: { no: string }) => {
  const { data: run, error, refetch } = useQuery(upgradeQuery(no));
  if (error) return <Failed error={error} retry={() => void refetch()} />;
  return <PlanWarnings warnings={run?.warnings} />;
};

export const ApprovalPage = () => {
  const { no } = useParams();
  const w = useWords(said);
  const nameOf = useNames();
  const { data: approval, error, refetch } = useQuery(approvalQuery(no));
  if (error) return <Failed error={error} retry={() => void refetch()} />;
  if (!approval) return <Loading />;
  return (
    <Stack>
      <PageTitle own title={`${approval.no} · ${approval.title}`}>
        <Badge variant="light" color={approvalColors[approval.state]} tt="none">
          {nameOf('approval', approval.state)}
        </Badge>
      </PageTitle>
      <Grid gap="xl">
        <Grid.Col span={{ base: 12, md: 7 }}>
          <Stack>
            <Statement statement={approval.statement} />
            {approval.subject.type === 'upgrade' ? <UpgradeWarnings no={approval.subject.id} /> : null}
            <Signing key={approval.no} approval={approval} />
            <About approval={approval} />
          </Stack>
        </Grid.Col>
        <Grid.Col span={{ base: 12, md: 5 }}>
          <Stack>
            <Title order={2} size="h5">
              {w.signatures}
            </Title>
            <Seats approval={approval} />
            <Title order={2} size="h5">
              {w.history}
            </Title>
            <History approval={approval} />
          </Stack>
        </Grid.Col>
      </Grid>
    </Stack>
  );
};
