/** What the services used were worth, and how next year's fee follows from the figures, step by step. */

import { Grid, Text } from '@mantine/core';
import { currencyOf } from '@perennial/domain/contract/currency';
import type { FeeAdjustment } from '@perennial/domain/fee/rules';
import { percentOf } from '@perennial/domain/metrics/percent';
import { type FeeTalk, feeLines, feeSteps } from '@perennial/i18n/quarterly-report/fee';
import { useLocale } from '../../i18n/hooks.ts';
import { Facts } from '../../parts/facts.tsx';
import { useMoney } from '../../parts/money.ts';
import { percent, useFigureText, useReportWord } from './format.ts';
import type { Quarterly } from './queries.ts';
import { Rows, Section } from './rows.tsx';

const useTalk = (): FeeTalk => {
  const word = useReportWord();
  const value = useFigureText();
  const locale = useLocale();
  return { word, value, of: ({ zh, en }) => (locale === 'zh-CN' ? zh : en) };
};

const Steps = ({ of }: { of: FeeAdjustment }) => {
  const talk = useTalk();
  const rows = (all: string[][]) => all.map((cells) => ({ key: cells.join(' '), cells }));
  const { word } = talk;
  return (
    <>
      <Rows
        headings={(['feeTerm', 'feeFigure', 'feeBand', 'feeEffect'] as const).map(word)}
        none=""
        rows={rows(feeSteps(of, talk))}
      />
      <Rows
        headings={(['feeStep', 'feeHow', 'feeResult'] as const).map(word)}
        none=""
        rows={rows(feeLines(of, talk))}
      />
    </>
  );
};

export const Fee = ({ report }: { report: Quarterly['report'] }) => {
  const word = useReportWord();
  const money = useMoney();
  const { contract, feeAdjustment, worth } = report;
  const share = worth?.fee === undefined ? null : percentOf(worth.total, worth.fee);
  const sum = (amount: number) => money(amount, currencyOf(contract));
  return (
    <Grid gap="xl">
      <Grid.Col span={{ base: 12, lg: 7 }}>
        <Section title={word('feeAdjustment')}>
          <Text size="sm" c="dimmed" style={{ overflowWrap: 'anywhere' }}>
            {word(
              feeAdjustment ? (report.period.name.length === 4 ? 'feeLeadYear' : 'feeLead') : 'noFormula',
            )}
          </Text>
          {feeAdjustment ? <Steps of={feeAdjustment} /> : null}
        </Section>
      </Grid.Col>
      <Grid.Col span={{ base: 12, lg: 5 }}>
        <Section title={word('worth')}>
          <Facts
            rows={[
              [word('worthTotal'), worth && sum(worth.total)],
              [word('worthFee'), worth?.fee === undefined ? word('noFee') : sum(worth.fee)],
              [word('worthShare'), share === null ? undefined : percent(share)],
            ]}
          />
        </Section>
      </Grid.Col>
    </Grid>
  );
};
