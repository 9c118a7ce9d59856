/** The page of a contract's quarterly report. */

import { Badge, Button, Code, Grid, Group, Select, Stack, Text } from '@mantine/core';
import { periodText } from '@perennial/compose/period';
import { preventionFacts } from '@perennial/compose/quarterly-report/prevention';
import { isPeriod } from '@perennial/domain/contracts/attainment/period';
import { informativeFigures } from '@perennial/domain/contracts/quarterly-report/measured';
import { localTitle } from '@perennial/messages/format/name';
import { todayIn } from '@perennial/messages/format/time';
import { signerMessages } from '@perennial/messages/platform/signers';
import { usePrefetchQuery, useQuery } from '@tanstack/react-query';
import { getRouteApi } from '@tanstack/react-router';
import { useDirectory, useNameOf } from '../../../api/directory.ts';
import { useMe } from '../../../api/me.ts';
import { useLocale, useT } from '../../../i18n/hooks.ts';
import { Concessions } from '../../../parts/concessions.tsx';
import { Facts } from '../../../parts/facts.tsx';
import { Instant, useInstant } from '../../../parts/instant.tsx';
import { PageTitle } from '../../../parts/page-title.tsx';
import { reportPeriods } from '../../../parts/report-periods.ts';
import { ReportStanding } from '../../../parts/report-standing.tsx';
import { Section } from '../../../parts/report-table.tsx';
import { Empty, Failed, Loading } from '../../../parts/state.tsx';
import { UntrackedClauses } from '../../../parts/untracked-clauses.tsx';
import { OversightQueue } from '../../platform/oversight/index.ts';
import { type Contract, contractsQuery } from '../contract/index.ts';
import { Kept, KeptByAll } from './attainment.tsx';
import { Fee } from './fee.tsx';
import { Figures } from './figures.tsx';
import { useReportT } from './format.ts';
import { Actions } from './improvements.tsx';
import { fileFormats, fileOf, metricsQuery, type Quarterly, quarterlyQuery } from './queries.ts';
import { NextStep } from './signing.tsx';
import { Attainment, Breaches, Channels, Faults } from './tables.tsx';
import { Unmeasured } from './unmeasured.tsx';
import { Work } from './work.tsx';

const { useSearch, useNavigate } = getRouteApi('/reports');

type Of = { contract: string; period: string };

/** Nothing for a period in which no ticket was measured. */
const Measured = ({ report }: Pick<Quarterly, 'report'>) =>
  informativeFigures(report.figures).length === 0 ? null : (
    <>
      <Grid.Col span={{ base: 12, lg: 6 }}>
        <Attainment report={report} />
      </Grid.Col>
      <Grid.Col span={{ base: 12, lg: 6 }}>
        <Breaches report={report} />
      </Grid.Col>
      <Grid.Col span={12}>
        <Kept report={report} />
      </Grid.Col>
      <Grid.Col span={12}>
        <Faults report={report} />
        <Channels report={report} />
      </Grid.Col>
    </>
  );

const Report = ({ of, contract }: { of: Of; contract: Contract }) => {
  const tReport = useReportT();
  const { can, customer } = useMe();
  const [formatInstant, locale] = [useInstant(), useLocale()];
  const { figure: open } = useSearch();
  const navigate = useNavigate();
  // Requested later, the definitions and names would share a batch with the slower query of earlier periods.
  usePrefetchQuery(metricsQuery);
  useDirectory();
  const { data, error, refetch } = useQuery({
    ...quarterlyQuery(of),
    refetchInterval: ({ state }) => (state.data?.review?.state === 'open' ? 2_000 : false),
  });
  if (error) return <Failed error={error} retry={() => void refetch()} />;
  if (!data) return <Loading />;
  const { report, hash, sealedAt } = data;
  const until = new Date(report.until).toISOString();
  const unsealed = report.final ? 'unsealed' : 'interim';
  return (
    <Stack gap="lg">
      <Group gap="xs">
        <Badge variant="light" color={sealedAt === null ? 'orange' : 'teal'} tt="none">
          {tReport(sealedAt === null ? unsealed : 'sealed')}
        </Badge>
        <Text size="sm" c="dimmed">
          {report.final ? (
            <Instant at={sealedAt ?? until} />
          ) : (
            tReport('inProgress', { time: formatInstant(until) })
          )}
        </Text>
        {sealedAt === null ? null : <Code>{hash}</Code>}
        {report.smallTeamApprovals ? (
          <Text size="sm" c="dimmed">
            {signerMessages(locale)('quarter', { count: report.smallTeamApprovals })}
          </Text>
        ) : null}
      </Group>
      {report.final ? <NextStep of={of} contract={contract} quarterly={data} /> : null}
      {sealedAt === null ? null : (
        <ReportStanding contract={of.contract} report={report.corrects ? of.period : report.period.name} />
      )}
      <Work report={report} titles={data.titles} />
      <Unmeasured report={report} />
      <Figures
        of={of}
        figures={informativeFigures(report.figures)}
        open={open}
        onOpen={(figure) => void navigate({ search: figure ? { ...of, figure } : of, replace: true })}
      />
      <Grid gap="xl">
        <Measured report={report} />
        {report.concessions ? (
          <Grid.Col span={12}>
            <Concessions items={report.concessions} />
          </Grid.Col>
        ) : null}
        {report.untracked ? (
          <Grid.Col span={12}>
            <UntrackedClauses clauses={report.untracked} />
          </Grid.Col>
        ) : null}
        {report.prevention ? (
          <Grid.Col span={{ base: 12, lg: 8 }}>
            <Section title={tReport('prevention')}>
              <Facts rows={preventionFacts(report.prevention, locale, tReport)} />
            </Section>
          </Grid.Col>
        ) : null}
        <Grid.Col span={12}>
          <Fee report={report} />
        </Grid.Col>
        <Grid.Col span={12}>
          <Actions contract={of.contract} />
        </Grid.Col>
        {customer === undefined ? (
          <Grid.Col span={{ base: 12, lg: 6 }}>
            <KeptByAll period={of.period} />
          </Grid.Col>
        ) : null}
        {can('oversight.read') ? (
          <Grid.Col span={12}>
            <OversightQueue of={of} />
          </Grid.Col>
        ) : null}
      </Grid>
    </Stack>
  );
};

const Files = ({ of }: { of: Of }) => {
  const locale = useLocale();
  return fileFormats.map((format) => (
    <Button
      key={format}
      component="a"
      href={fileOf(of, format, locale)}
      size="xs"
      variant="default"
      translate="no"
    >
      {format === 'xlsx' ? 'Excel' : format.toUpperCase()}
    </Button>
  ));
};

const Chosen = ({ contracts, first }: { contracts: readonly Contract[]; first: Contract }) => {
  const nameOf = useNameOf();
  const t = useT();
  const tReport = useReportT();
  const locale = useLocale();
  const { can } = useMe();
  const { contract: asked, period } = useSearch();
  const navigate = useNavigate();
  const contract = contracts.find(({ id }) => id === asked) ?? first;
  const offered = reportPeriods(contract, todayIn(contract.timeZone));
  // Links to evidence name months too.
  const periods = period && isPeriod(period) && !offered.includes(period) ? [...offered, period] : offered;
  const of = { contract: contract.id, period: periods.find((one) => one === period) ?? periods[0] ?? '' };
  return (
    <Stack>
      <PageTitle title={t('page.reports')} actions={can('fee.export') ? <Files of={of} /> : null} />
      <Group gap="xs">
        <Select
          size="xs"
          w={280}
          allowDeselect={false}
          aria-label={tReport('contract')}
          value={of.contract}
          data={contracts.map((one) => ({
            value: one.id,
            label: localTitle(one, locale) ?? nameOf('contracts', one.id) ?? one.id,
          }))}
          onChange={(id) => void navigate({ search: { contract: id ?? of.contract } })}
        />
        <Select
          size="xs"
          w={220}
          allowDeselect={false}
          aria-label={tReport('period')}
          value={of.period}
          data={periods.map((value) => ({ value, label: periodText(value, locale) }))}
          onChange={(next) => void navigate({ search: { ...of, ...(next ? { period: next } : {}) } })}
        />
      </Group>
      <Report key={`${of.contract} ${of.period}`} of={of} contract={contract} />
    </Stack>
  );
};

export const ReportsPage = () => {
  const t = useT();
  const { data, error, refetch } = useQuery(contractsQuery);
  if (error) return <Failed error={error} retry={() => void refetch()} />;
  if (!data) return <Loading />;
  const [first] = data;
  return first ? (
    <Chosen contracts={data} first={first} />
  ) : (
    <Empty title={t('common.noContracts')}>{t('reportPage.emptyHint')}</Empty>
  );
};
