/** The page of one approval. */

import { Alert, Badge, Code, Grid, Stack } from '@mantine/core';
import { titleIn } from '@perennial/compose/summary/read';
import { policyIds } from '@perennial/domain/platform/approval/rules';
import { deliveryMessages } from '@perennial/messages/delivery/pages';
import { withPresetName } from '@perennial/messages/platform/signers';
import { summaryMessages } from '@perennial/messages/platform/summary';
import { useQuery } from '@tanstack/react-query';
import { getRouteApi } from '@tanstack/react-router';
import { useNameOf } from '../../../api/directory.ts';
import { useLocale, useMessages, useT } from '../../../i18n/hooks.ts';
import { Facts } from '../../../parts/facts.tsx';
import { Fold } from '../../../parts/fold.tsx';
import { Instant, useInstant } from '../../../parts/instant.tsx';
import { PageTitle } from '../../../parts/page-title.tsx';
import { Section } from '../../../parts/section.tsx';
import { NobodyCanSign } from '../../../parts/signer-check.tsx';
import { Failed, Loading } from '../../../parts/state.tsx';
import { SubjectLink } from '../../../parts/subject-link.tsx';
import { Basis, SignedReports, Superseded } from './basis.tsx';
import { Decision } from './decision.tsx';
import { Delegations } from './delegate.tsx';
import { approvalColors, History } from './history.tsx';
import { type Approval, approvalQuery } from './queries.ts';
import { Seats } from './signatures.tsx';
import { Statement } from './statement.tsx';
import { Brief, Request } from './summary.tsx';

const { useParams } = getRouteApi('/approvals/$no');

const About = ({ approval }: { approval: Approval }) => {
  const t = useT();
  const nameOf = useNameOf();
  const locale = useLocale();
  const { subject, record, policy } = approval;
  const known = ([...policyIds, 'document-review', 'document-approval', 'data-loss'] as const).find(
    (id) => id === policy.id,
  );
  return (
    <Facts
      rows={[
        [t('approval.number'), approval.no],
        [t('approval.subject'), <SubjectLink key="subject" {...subject} />],
        [t('common.customer'), nameOf('customers', approval.customer)],
        [t('common.record'), `${record.type} ${record.id} v${record.version}`],
        [t('common.recordHash'), <Code key="hash">{record.hash}</Code>],
        [
          t('common.policy'),
          withPresetName(
            `${known ? t(`policy.${known}`) : policy.id} · v${policy.version}`,
            locale,
            policy.preset,
          ),
        ],
        [t('approval.opened'), <Instant key="opened" at={approval.openedAt} />],
      ]}
    />
  );
};

const Dates = ({ approval }: { approval: Approval }) => {
  const t = useT();
  const { window, summary, author } = approval;
  const due = approval.breakGlass ?? approval.retrospective;
  return (
    <Facts
      rows={[
        [t('approval.requester'), (!summary || summary.en.brief) && author.name],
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

const Emergency = ({ approval: { breakGlass, policy } }: { approval: Approval }) => {
  const d = useMessages(deliveryMessages);
  const instant = useInstant();
  if (breakGlass)
    return (
      <Alert color="red" role="note" title={d('emergency.used')}>
        {d('emergency.usedBy', {
          name: breakGlass.by.name,
          time: instant(breakGlass.at),
          reason: breakGlass.reason,
        })}
      </Alert>
    );
  return policy.retrospective ? (
    <Alert color="red" role="note" title={d('change.emergency')}>
      {d('change.signers.emergency')}
    </Alert>
  ) : null;
};

export const ApprovalPage = () => {
  const { no } = useParams();
  const [t, s, locale] = [useT(), useMessages(summaryMessages), useLocale()];
  const { data: approval, error, refetch } = useQuery(approvalQuery(no));
  if (!approval) return error ? <Failed error={error} retry={() => void refetch()} /> : <Loading />;
  return (
    <Stack>
      <PageTitle own title={titleIn(approval, locale)}>
        <Badge variant="light" color={approvalColors[approval.state]} tt="none">
          {t(`approvalState.${approval.state}`)}
        </Badge>
      </PageTitle>
      <Emergency approval={approval} />
      <Superseded approval={approval} />
      <SignedReports approval={approval} />
      {approval.unfillable ? <NobodyCanSign seats={approval.unfillable} /> : null}
      <Grid>
        <Grid.Col span={{ base: 12, md: 7 }}>
          <Stack>
            <Request of={approval} />
            {approval.summary ? <Brief of={approval} /> : <Basis approval={approval} />}
            <SubjectLink {...approval.subject} label={t('approval.openSubject')} />
            <Decision key={approval.no} approval={approval} />
          </Stack>
        </Grid.Col>
        <Grid.Col span={{ base: 12, md: 5 }}>
          <Section title={t('approval.signatures')}>
            <Seats approval={approval} />
            <Delegations approval={approval} />
            <Dates approval={approval} />
          </Section>
        </Grid.Col>
      </Grid>
      <Fold label={s('proof')}>
        <Statement statement={approval.statement} />
        {approval.summary ? <Basis approval={approval} /> : null}
        <Section title={t('approval.details')}>
          <About approval={approval} />
        </Section>
        <Section title={t('approval.history')}>
          <History approval={approval} />
        </Section>
      </Fold>
    </Stack>
  );
};
