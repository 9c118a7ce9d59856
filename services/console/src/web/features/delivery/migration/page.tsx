/** The page of one migration, updated live. */

import { Alert, Anchor, Badge, Grid, Group, Paper, Stack, Tabs, Text } from '@mantine/core';
import { phases } from '@perennial/domain/delivery/migration/plan/rules';
import { phasesUnder } from '@perennial/domain/delivery/migration/run/terms/rules';
import { cleanUpText } from '@perennial/messages/delivery/abort';
import { useQuery } from '@tanstack/react-query';
import { getRouteApi } from '@tanstack/react-router';
import { useMe } from '../../../api/me.ts';
import { useExplain } from '../../../i18n/explain.ts';
import { useLocale, useT } from '../../../i18n/hooks.ts';
import { BackLink } from '../../../parts/back-link.tsx';
import { useDuration } from '../../../parts/duration.ts';
import { useNumber } from '../../../parts/number.ts';
import { PageTitle } from '../../../parts/page-title.tsx';
import { PhaseLine } from '../../../parts/phase-line.tsx';
import { flowColors } from '../../../parts/run-colors.ts';
import { Failed, Loading } from '../../../parts/state.tsx';
import { Actions } from './actions.tsx';
import { Blockers } from './blockers.tsx';
import { Checks } from './checks.tsx';
import { Coverage } from './coverage.tsx';
import { CutoverCard } from './cutover.tsx';
import { HeldRows } from './quarantine.tsx';
import { runQuery, useProgress } from './queries.ts';
import { ReconciliationTab } from './reconciliation.tsx';
import { ReloadLinks, ReplacedRows } from './reload.tsx';
import { AcceptedRisks } from './risks.tsx';
import { RuleCounts } from './rule-counts.tsx';
import { tabs } from './search.ts';
import { Share, Tables } from './tables.tsx';
import { Totals } from './totals.tsx';

const { useParams, useSearch, useNavigate } = getRouteApi('/migrations/$no');

const Files = ({ no, temporal }: { no: string; temporal: string | undefined }) => {
  const t = useT();
  const locale = useLocale();
  const { can, customer } = useMe();
  const query = `run=${encodeURIComponent(no)}&lang=${locale}`;
  return (
    <Group gap="xs">
      {can('report.export') ? (
        <>
          <Text size="sm">{t('migration.report')}</Text>
          {['pdf', 'html', 'json'].map((format) => (
            <Anchor key={format} size="sm" href={`/exports/migration.${format}?${query}`} download>
              {format.toUpperCase()}
            </Anchor>
          ))}
          <Anchor size="sm" href={`/exports/migration.xlsx?${query}`} download>
            {t('migration.fieldMapping')}
          </Anchor>
        </>
      ) : null}
      {temporal && customer === undefined ? (
        <Anchor size="sm" href={temporal} target="_blank" rel="noreferrer">
          {t('common.viewInTemporalUi')}
        </Anchor>
      ) : null}
    </Group>
  );
};

export const MigrationPage = () => {
  const explain = useExplain();
  const { no } = useParams();
  const { tab = 'tables' } = useSearch();
  const navigate = useNavigate();
  const t = useT();
  const duration = useDuration();
  const digits = useNumber();
  const locale = useLocale();
  const { can } = useMe();
  const { data: run, error, refetch } = useQuery(runQuery(no));
  const { data: progress } = useProgress(no);
  if (error) return <Failed error={error} retry={() => void refetch()} />;
  if (!run || !progress) return <Loading />;
  const { total } = progress;
  const cleanUp = cleanUpText(locale, run.abort);
  return (
    <Stack>
      <BackLink to="/migrations">{t('page.migrations')}</BackLink>
      <PageTitle
        own
        title={`${run.no} · ${run.title}`}
        actions={<Files no={no} temporal={run.links.temporalSummary} />}
      >
        <Badge variant="light" color={flowColors[progress.state]} tt="none">
          {t(run.abort?.keepsRows ? 'migration.reloaded' : `runState.${progress.state}`)}
        </Badge>
      </PageTitle>
      <Actions run={run} />
      <ReloadLinks run={run} />
      {cleanUp ? (
        <Alert color="orange" role="status">
          {cleanUp}
        </Alert>
      ) : null}
      <Blockers run={run} />
      {run.isSignOffDue ? <Alert role="status">{t('migration.signOffDue')}</Alert> : null}
      <PhaseLine
        phases={phasesUnder(phases, run.terms)}
        nameOf={(phase) => t(`migrationPhase.${phase}`)}
        progress={progress}
      />
      <Grid gap="xl">
        <Grid.Col span={{ base: 12, lg: 8 }}>
          <Stack>
            {progress.rehearsal ? (
              <Alert color="blue" role="note">
                {t('migration.rehearsalOnly')}
              </Alert>
            ) : null}
            {progress.tables.length > 0 ? (
              <Paper withBorder p="sm">
                <Group justify="space-between" mb={4}>
                  <Text size="sm" fw={600}>
                    {progress.rehearsal
                      ? t('migration.inRehearsal', { text: t('common.allTables') })
                      : t('common.allTables')}
                  </Text>
                  <Text size="sm" c="dimmed">
                    {[
                      total.rate > 0 && t('migration.rate', { rows: digits(Math.round(total.rate)) }),
                      total.leftMs && t('common.left', { time: duration(total.leftMs) }),
                    ]
                      .filter(Boolean)
                      .join(' · ')}
                  </Text>
                </Group>
                <Share of={total} name={t('common.allTables')} />
              </Paper>
            ) : null}
            {progress.heldUp.map(({ table, reason }) => (
              <Text key={`${table} ${reason}`} size="sm" c="orange" role="status">
                {[t('common.stalled'), table, explain(reason)].filter(Boolean).join(' · ')}
              </Text>
            ))}
            <Tabs
              value={tab}
              keepMounted={false}
              onChange={(value) => {
                const chosen = tabs.find((one) => one === value);
                void navigate({ search: chosen ? { tab: chosen } : {}, replace: true });
              }}
            >
              <Tabs.List mb="sm">
                <Tabs.Tab value="tables">{t('migration.tables')}</Tabs.Tab>
                {can('migration.rows') ? (
                  <Tabs.Tab value="held">
                    {t('migration.quarantine')}{' '}
                    {total.quarantined > 0 ? `(${digits(total.quarantined)})` : ''}
                  </Tabs.Tab>
                ) : null}
                <Tabs.Tab value="reconciliation">{t('migrationPhase.reconciliation')}</Tabs.Tab>
                <Tabs.Tab value="checks">{t('migration.verification')}</Tabs.Tab>
                <Tabs.Tab value="coverage">{t('migration.proofScope')}</Tabs.Tab>
              </Tabs.List>
              <Tabs.Panel value="tables">
                <Tables progress={progress} />
                <ReplacedRows run={run} />
                {run.ruleCounts ? <RuleCounts counts={run.ruleCounts} /> : null}
              </Tabs.Panel>
              {can('migration.rows') ? (
                <Tabs.Panel value="held">
                  <HeldRows no={no} tables={progress.tables} />
                </Tabs.Panel>
              ) : null}
              <Tabs.Panel value="reconciliation">
                <ReconciliationTab no={no} />
              </Tabs.Panel>
              <Tabs.Panel value="checks">
                <Checks no={no} />
                <Totals no={no} />
              </Tabs.Panel>
              <Tabs.Panel value="coverage">
                <Coverage no={no} />
              </Tabs.Panel>
            </Tabs>
          </Stack>
        </Grid.Col>
        <Grid.Col span={{ base: 12, lg: 4 }}>
          <Stack>
            <CutoverCard run={run} />
            <AcceptedRisks run={run} />
          </Stack>
        </Grid.Col>
      </Grid>
    </Stack>
  );
};
