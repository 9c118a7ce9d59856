/** The value of the services used, and the fee adjustment. */

import { Grid, Text } from '@mantine/core';
import { type FeeFormatter, feeLines, feeSteps } from '@perennial/compose/quarterly-report/fee';
import type { FeeAdjustment } from '@perennial/domain/billing/fee/rules';
import { currencyOf } from '@perennial/domain/contracts/contract/currency';
import { percentOf } from '@perennial/domain/contracts/metrics/percent';
import { useLocalized } from '../../../i18n/hooks.ts';
import { Facts } from '../../../parts/facts.tsx';
import { useMoney } from '../../../parts/money.ts';
import { Rows, Section } from '../../../parts/report-table.tsx';
import { percent, useFigureText, useReportT } from './format.ts';
import type { Quarterly } from './queries.ts';

const useFeeFormatter = (): FeeFormatter => ({
  t: useReportT(),
  value: useFigureText(),
  localized: useLocalized(),
});

const Steps = ({ of }: { of: FeeAdjustment }) => {
  const fmt = useFeeFormatter();
  const rows = (all: string[][]) => all.map((cells) => ({ key: cells.join(' '), cells }));
  const tReport = useReportT();
  return (
    <>
      <Rows
        headings={(['feeTerm', 'feeFigure', 'feeBand', 'feeEffect'] as const).map((code) => tReport(code))}
        none=""
        rows={rows(feeSteps(of, fmt))}
      />
      <Rows
        headings={(['feeStep', 'feeHow', 'feeResult'] as const).map((code) => tReport(code))}
        none=""
        rows={rows(feeLines(of, fmt))}
      />
    </>
  );
};

export const Fee = ({ report }: { report: Quarterly['report'] }) => {
  const tReport = useReportT();
  const money = useMoney();
  const { contract, feeAdjustment, worth } = report;
  const share = worth?.fee === undefined ? null : percentOf(worth.total, worth.fee);
  const sum = (amount: number) => money(amount, currencyOf(contract));
  return (
    <Grid gap="xl">
      <Grid.Col span={{ base: 12, lg: 7 }}>
        <Section title={tReport('feeAdjustment')}>
          <Text size="sm" c="dimmed" style={{ overflowWrap: 'anywhere' }}>
            {tReport(
              feeAdjustment ? (report.period.name.length === 4 ? 'feeLeadYear' : 'feeLead') : 'noFormula',
            )}
          </Text>
          {feeAdjustment ? <Steps of={feeAdjustment} /> : null}
        </Section>
      </Grid.Col>
      {worth?.lines.length ? (
        <Grid.Col span={{ base: 12, lg: 5 }}>
          <Section title={tReport('worth')}>
            <Facts
              rows={[
                [tReport('worthTotal'), sum(worth.total)],
                [tReport('worthFee'), worth.fee === undefined ? tReport('noFee') : sum(worth.fee)],
                [tReport('worthShare'), share === null ? undefined : percent(share)],
              ]}
            />
          </Section>
        </Grid.Col>
      ) : null}
    </Grid>
  );
};
