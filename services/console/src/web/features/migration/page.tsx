/** One run: where it stands and what it waits for at the top; its tables, held rows and checks below; live. */
import { Anchor, Badge, Grid, Group, Paper, Stack, Tabs, Text } from '@mantine/core';
import { phases } from '@perennial/domain/migration/plan/rules';
import { useQuery } from '@tanstack/react-query';
import { getRouteApi } from '@tanstack/react-router';
import { durationWords, sayDuration } from '../../parts/duration.ts';
import { useNumber } from '../../parts/number.ts';
import { PageTitle } from '../../parts/page-title.tsx';
import { PhaseLine } from '../../parts/phase-line.tsx';
import { Failed, Loading } from '../../parts/state.tsx';
import { useFinding } from '../../words/findings.ts';
import { useLang, useWords } from '../../words/lang.tsx';
import { phaseWords } from '../../words/migration.ts';
import { flowColors, runStateWords } from '../../words/run.ts';
import { words } from '../../words/words.ts';
import { useMe } from '../identity/me.ts';
import { Actions } from './actions.tsx';
import { Blockers } from './blockers.tsx';
import { Checks } from './checks.tsx';
import { CutoverCard } from './cutover.tsx';
import { HeldRows } from './quarantine.tsx';
import { runQuery, useProgress } from './queries.ts';
import { RuleCounts } from './rule-counts.tsx';
import { tabs } from './search.ts';
import { Share, Tables } from './tables.tsx';

const said = words({
  tables: ['数据表', 'Tables'],
  held: ['隔离的行', 'Held back'],
  checks: ['验证', 'Verification'],
  all: ['全部数据', 'All data'],
  rate: [(rows: string) => `${rows} 行/秒`, (rows: string) => `${rows} rows/s`],
  left: [(time: string) => `剩余 ${time}`, (time: string) => `${time} left`],
  heldUp: ['进度受限', 'Held up'],
  report: ['报告：', 'Report:'],
  temporal: ['在 Temporal 中查看流程', 'The workflow in Temporal UI'],
});

const loadOnlyPhases = phases.slice(0, phases.indexOf('verify') + 1);

const { useParams, useSearch, useNavigate } = getRouteApi('/migrations/$no');

const Files = ({ no, temporal }: { no: string; temporal: string | undefined }) => {
  const w = useWords(said);
  const { lang } = useLang();
  const { can, customer } = useMe();
  const query = `run=${encodeURIComponent(no)}&lang=${lang === 'zh-CN' ? 'zh-CN' : 'en'}`;
  return (
    <Group gap="xs">
      {can('report.export') ? (
        <>
          <Text size="sm">{w.report}</Text>
          {['pdf', 'html', 'json'].map((format) => (
            <Anchor key={format} size="sm" href={`/exports/migration.${format}?${query}`} download>
              {format.toUpperCase()}
            </Anchor>
          ))}
        </>
      ) : null}
      {temporal && customer === undefined ? (
        <Anchor size="sm" href={temporal} target="_blank" rel="noreferrer">
          {w.temporal}
        </Anchor>
      ) : null}
    </Group>
  );
};

export const MigrationPage = () => {
  const { no } = useParams();
  const { tab = 'tables' } = useSearch();
  const navigate = useNavigate();
  const w = useWords(said);
  const states = useWords(runStateWords);
  const phaseNames = useWords(phaseWords);
  const time = useWords(durationWords);
  const digits = useNumber();
  const told = useFinding();
  const { can } = useMe();
  const { data: run, error, refetch } = useQuery(runQuery(no));
  const { data: progress } = useProgress(no);
  if (error) return <Failed error={error} retry={() => void refetch()} />;
  if (!run || !progress) return <Loading />;
  const { total } = progress;
  return (
    <Stack>
      <PageTitle
        own
        title={`${run.no} · ${run.title}`}
        actions={<Files no={no} temporal={run.links.temporal} />}
      >
        <Badge variant="light" color={flowColors[progress.state]} tt="none">
          {states[progress.state]}
        </Badge>
      </PageTitle>
      <Actions run={run} />
      <Blockers run={run} />
      <PhaseLine
        phases={run.terms.loadOnly ? loadOnlyPhases : phases}
        names={phaseNames}
        progress={progress}
      />
      <Grid gap="xl">
        <Grid.Col span={{ base: 12, lg: 8 }}>
          <Stack>
            {progress.tables.length > 0 ? (
              <Paper withBorder p="sm">
                <Group justify="space-between" mb={4}>
                  <Text size="sm" fw={600}>
                    {w.all}
                  </Text>
                  <Text size="sm" c="dimmed">
                    {[
                      total.rate > 0 && w.rate(digits(Math.round(total.rate))),
                      total.leftMs && w.left(sayDuration(total.leftMs, time)),
                    ]
                      .filter(Boolean)
                      .join(' · ')}
                  </Text>
                </Group>
                <Share of={total} name={w.all} />
              </Paper>
            ) : null}
            {progress.heldUp.map(({ table, reason }) => (
              <Text key={`${table} ${reason}`} size="sm" c="orange" role="status">
                {[w.heldUp, table, told(reason)].filter(Boolean).join(' · ')}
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
                <Tabs.Tab value="tables">{w.tables}</Tabs.Tab>
                {can('migration.rows') ? (
                  <Tabs.Tab value="held">
                    {w.held} {total.quarantined > 0 ? `(${digits(total.quarantined)})` : ''}
                  </Tabs.Tab>
                ) : null}
                <Tabs.Tab value="checks">{w.checks}</Tabs.Tab>
              </Tabs.List>
              <Tabs.Panel value="tables">
                <Tables progress={progress} />
                {run.ruleCounts ? <RuleCounts counts={run.ruleCounts} /> : null}
              </Tabs.Panel>
              {can('migration.rows') ? (
                <Tabs.Panel value="held">
                  <HeldRows no={no} tables={progress.tables} />
                </Tabs.Panel>
              ) : null}
              <Tabs.Panel value="checks">
                <Checks no={no} />
              </Tabs.Panel>
            </Tabs>
          </Stack>
        </Grid.Col>
        <Grid.Col span={{ base: 12, lg: 4 }}>
          <CutoverCard run={run} />
        </Grid.Col>
      </Grid>
    </Stack>
  );
};
