/** The page of one approval. */

import { Badge, Code, Grid, Stack, Title } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { getRouteApi } from '@tanstack/react-router';
import { useNameOf } from '../../api/directory.ts';
import { useT } from '../../i18n/hooks.ts';
import { Facts } from '../../parts/facts.tsx';
import { Instant } from '../../parts/instant.tsx';
import { PageTitle } from '../../parts/page-title.tsx';
import { Failed, Loading } from '../../parts/state.tsx';
import { SubjectLink } from '../../parts/subject-link.tsx';
import { PlanWarnings, upgradeQuery } from '../upgrade/index.ts';
import { approvalColors, History } from './history.tsx';
import { type Approval, approvalQuery } from './queries.ts';
import { Seats } from './signatures.tsx';
import { Signing } from './signing.tsx';
import { Statement } from './statement.tsx';

const { useParams } = getRouteApi('/approvals/$no');

const About = ({ approval }: { approval: Approval }) => {
  const t = useT();
  const nameOf = useNameOf();
  const { subject, record, policy, window } = approval;
  const due = approval.breakGlass ?? approval.retrospective;
  return (
    <Facts
      rows={[
        [t('approval.subject'), <SubjectLink key="subject" {...subject} />],
        [t('common.customer'), nameOf('customers', approval.customer)],
        [t('approval.requester'), approval.author.name],
        [t('common.record'), `${record.type} ${record.id} v${record.version}`],
        [t('common.recordHash'), <Code key="hash">{record.hash}</Code>],
        [t('common.policy'), `${policy.id} v${policy.version}`],
        [t('approval.opened'), <Instant key="opened" at={approval.openedAt} />],
        [t('approval.deadline'), approval.deadline && <Instant key="deadline" at={approval.deadline} />],
        [
          t('approval.window'),
          window && (
            <span key="window">
              <Instant at={window.from} /> – <Instant at={window.to} />
            </span>
          ),
        ],
        [t('approval.reviewBy'), due && !due.review && <Instant key="due" at={due.reviewDueAt} />],
        [t('approval.reviewedBy'), due?.review?.by.name],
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
  const t = useT();
  const { data: approval, error, refetch } = useQuery(approvalQuery(no));
  if (error) return <Failed error={error} retry={() => void refetch()} />;
  if (!approval) return <Loading />;
  return (
    <Stack>
      <PageTitle own title={`${approval.no} · ${approval.title}`}>
        <Badge variant="light" color={approvalColors[approval.state]} tt="none">
          {t(`approvalState.${approval.state}`)}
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
              {t('approval.signatures')}
            </Title>
            <Seats approval={approval} />
            <Title order={2} size="h5">
              {t('approval.history')}
            </Title>
            <History approval={approval} />
          </Stack>
        </Grid.Col>
      </Grid>
    </Stack>
  );
};
