/** The page of one change. */

import { Alert, Badge, Grid, Group, Stack, Text } from '@mantine/core';
import { ApiError, type Change } from '@perennial/client/client';
import { lastChecks } from '@perennial/domain/delivery/change/machine';
import { deliveryMessages } from '@perennial/messages/delivery/pages';
import { useQuery } from '@tanstack/react-query';
import { getRouteApi } from '@tanstack/react-router';
import { api } from '../../../api/client.ts';
import { useNameOf } from '../../../api/directory.ts';
import { useMe } from '../../../api/me.ts';
import { fetchAllPages } from '../../../api/paging.ts';
import { useExplain } from '../../../i18n/explain.ts';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { BackLink } from '../../../parts/back-link.tsx';
import { Facts } from '../../../parts/facts.tsx';
import { useInstant } from '../../../parts/instant.tsx';
import { ButtonLink } from '../../../parts/links.tsx';
import { PageTitle } from '../../../parts/page-title.tsx';
import { Passage } from '../../../parts/passage.tsx';
import { Section } from '../../../parts/section.tsx';
import { Failed, Loading } from '../../../parts/state.tsx';
import { SubjectLink } from '../../../parts/subject-link.tsx';
import { Acknowledgement } from '../../contracts/change-notice/index.ts';
import { approvalQuery, Seats } from '../../platform/approval/index.ts';
import { ReportsAtSite } from '../upgrade/index.ts';
import { ChangeActions } from './actions.tsx';
import { ChangeStateBadge } from './badges.tsx';
import { ChangeContent } from './content.tsx';
import { changeQuery } from './queries.ts';

const Signatures = ({ no, state }: { no: string; state: string }) => {
  const t = useT();
  const d = useMessages(deliveryMessages);
  const { data, error } = useQuery({ ...approvalQuery(no), refetchInterval: state === 'approving' && 5_000 });
  // The approval of an upgrade for several customers names them all, so only staff read it.
  if (error instanceof ApiError && error.status === 404) return null;
  return (
    <Section
      title={t('approval.signatures')}
      actions={
        <ButtonLink
          to="/approvals/$no"
          params={{ no }}
          size="xs"
          variant={data?.waitsForMe ? 'filled' : 'default'}
        >
          {data?.waitsForMe ? t('decision.reviewAndSign') : d('change.openApproval')}
        </ButtonLink>
      }
    >
      {error ? <Failed error={error} /> : null}
      {data ? <Seats approval={data} /> : null}
    </Section>
  );
};

const Outcome = ({ change: { checks, rollback, effectiveness } }: { change: Change }) => {
  const explain = useExplain();
  const t = useT();
  const d = useMessages(deliveryMessages);
  const [nameOf, instant] = [useNameOf(), useInstant()];
  if (checks.length === 0 && !rollback && !effectiveness) return null;
  const signed = (by?: string, at?: string): string =>
    [nameOf('people', by), at && instant(at)].filter(Boolean).join(' · ');
  return (
    <Section title={d('change.outcome')}>
      {lastChecks(checks).map(({ kind, result, note }) => (
        <Group key={kind} gap="xs">
          <Badge variant="light" color={result === 'pass' ? 'teal' : 'red'}>
            {t(`checkResult.${result}`)}
          </Badge>
          <Text size="sm" fw={500}>
            {t(`checkKind.${kind}`)}
          </Text>
          <Text size="sm" c="dimmed">
            {note && explain(note)}
          </Text>
        </Group>
      ))}
      {rollback ? (
        <Passage
          label={`${t('changeState.rolled-back')} · ${t(`rollbackResult.${rollback.result}`)} · ${signed(rollback.by, rollback.at)}`}
        >
          {explain(rollback.reason)}
        </Passage>
      ) : null}
      {effectiveness?.result ? (
        <Passage
          label={`${t(`effectiveness.${effectiveness.result}`)} · ${signed(effectiveness.by, effectiveness.at)}`}
        >
          {effectiveness.note}
        </Passage>
      ) : null}
      {effectiveness && !effectiveness.result ? (
        <Text size="sm" c="dimmed">
          {d('change.assessDue', { time: instant(effectiveness.dueAt) })}
        </Text>
      ) : null}
    </Section>
  );
};

export const ChangePage = () => {
  const { no } = getRouteApi('/changes/$no').useParams();
  const t = useT();
  const d = useMessages(deliveryMessages);
  const [nameOf, instant] = [useNameOf(), useInstant()];
  const { can } = useMe();
  const { data: change, error, refetch } = useQuery(changeQuery(no));
  const customer = change?.customer;
  const notices = useQuery({
    queryKey: ['change-notices', customer],
    queryFn: () =>
      fetchAllPages((page) => api.get('/v1/change-notices', { query: { customer, limit: 200, ...page } })),
    enabled: customer !== undefined,
  });
  if (!change) return error ? <Failed error={error} retry={() => void refetch()} /> : <Loading />;
  const { title, state, risk, author, executor, source, model, approval, openedAt, executedAt, endedAt } =
    change;
  const notice = notices.data?.find(({ subject }) => subject.id === no);
  return (
    <Stack>
      <BackLink to="/changes">{t('page.changes')}</BackLink>
      <PageTitle
        own
        title={`${no} · ${title}`}
        actions={
          can('change.write') ? (
            <ChangeActions change={change} isAnnounced={notice !== undefined} />
          ) : undefined
        }
      >
        <ChangeStateBadge state={state} />
      </PageTitle>
      {risk === 'emergency' ? (
        <Alert color="red" role="note" title={d('change.emergency')}>
          {d('change.signers.emergency')}
        </Alert>
      ) : null}
      <Grid>
        <Grid.Col span={{ base: 12, md: 8 }}>
          <Stack>
            <Section title={d('change.content')}>
              <ChangeContent change={change} />
            </Section>
            <Outcome change={change} />
            {source?.type === 'upgrade' && customer !== undefined
              ? change.sites.map((site) => <ReportsAtSite key={site} no={source.id} site={site} />)
              : null}
          </Stack>
        </Grid.Col>
        <Grid.Col span={{ base: 12, md: 4 }}>
          <Stack>
            {approval === undefined || (customer === undefined && !can('register.read')) ? null : (
              <Signatures no={approval} state={state} />
            )}
            {notices.error ? <Failed error={notices.error} /> : null}
            {notice ? (
              <Section title={d('change.notice')}>
                <Facts
                  rows={[
                    [t('changeNotice.sent'), instant(notice.sentAt)],
                    [t('changeNotice.start'), instant(notice.earliestStart)],
                    [t('changeNotice.acknowledgement'), <Acknowledgement key="answer" notice={notice} />],
                  ]}
                />
              </Section>
            ) : null}
            <Section title={d('change.details')}>
              <Facts
                rows={[
                  [t('common.customer'), nameOf('customers', customer)],
                  [t('approval.requester'), author.name],
                  [d('change.opened'), instant(openedAt)],
                  [d('change.executor'), executor?.name],
                  [d('change.executed'), executedAt && instant(executedAt)],
                  [d('change.ended'), endedAt && instant(endedAt)],
                  [d('change.source'), source && <SubjectLink key="source" {...source} />],
                  [d('change.model'), model && <SubjectLink key="model" type="change" id={model} />],
                ]}
              />
            </Section>
          </Stack>
        </Grid.Col>
      </Grid>
    </Stack>
  );
};
