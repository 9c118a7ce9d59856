/** A card for each metric, which opens its definition and records. */

import { Group, Paper, SimpleGrid, Stack, Text, UnstyledButton } from '@mantine/core';
import { coverageText, ticketFigureText } from '@perennial/compose/coverage';
import type { ReportInput } from '@perennial/domain/contracts/attainment/schema';
import { useQuery } from '@tanstack/react-query';
import { useLocale, useLocalized, useT } from '../../../i18n/hooks.ts';
import { Dialog } from '../../../parts/dialog.tsx';
import { useDuration } from '../../../parts/duration.ts';
import { Facts } from '../../../parts/facts.tsx';
import { useNumber } from '../../../parts/number.ts';
import { Failed, Loading } from '../../../parts/state.tsx';
import { Evidence } from './evidence.tsx';
import { useFigureText, useReportT } from './format.ts';
import { earlierQuery, type Figure, type Metric, metricsQuery } from './queries.ts';
import { Bars, TrendMark } from './trend.tsx';

const useValue = (): ((figure: Figure, metric: Metric) => string) => {
  const tReport = useReportT();
  const text = useFigureText();
  const locale = useLocale();
  return ({ value, missing, currency, coverage }, { unit }) =>
    value === null
      ? tReport(missing === 'not-measured' ? (coverage ? 'noRecords' : 'notMeasured') : 'noData')
      : ticketFigureText(text(unit, value, currency), { value, coverage }, unit, locale);
};

const useBasis = (): ((figure: Figure) => string) => {
  const tReport = useReportT();
  const t = useT();
  const count = useNumber();
  const duration = useDuration();
  const locale = useLocale();
  const basisOf = ({ of, spread, evidence }: Figure): string => {
    if (of) return `${count(of.part)} / ${count(of.whole)}`;
    if (spread && spread.median !== null && spread.p90 !== null)
      return `${tReport('median')} ${duration(spread.median)} · ${tReport('p90')} ${duration(spread.p90)}`;
    return evidence.length === 0 ? '' : t('common.records', { n: evidence.length });
  };
  return (figure) =>
    [basisOf(figure), figure.coverage?.measured && coverageText(figure.coverage, locale)]
      .filter(Boolean)
      .join(' · ');
};

type Shown = { figure: Figure; metric: Metric; of: ReportInput };

/** The metric in the earlier periods, the latest first. */
const useEarlier = ({ metric: { id, unit }, of }: Shown) => {
  const text = useFigureText();
  return (useQuery(earlierQuery(of)).data ?? []).map(({ period, figures }) => {
    const { value = null, currency } = figures.find(({ metric }) => metric === id) ?? {};
    return {
      metric: id,
      period,
      value,
      currency,
      text: value === null ? '–' : text(unit, value, currency),
    };
  });
};

const Card = ({ onOpen, ...shown }: Shown & { onOpen: () => void }) => {
  const { figure, metric, of } = shown;
  const tReport = useReportT();
  const localized = useLocalized();
  const textOf = useValue();
  const basisOf = useBasis();
  const earlier = useEarlier(shown);
  const [previous] = earlier;
  return (
    <UnstyledButton onClick={onOpen} data-row>
      <Paper withBorder p="sm" px="md" h="100%" component="span" display="block">
        <Text size="sm" c="dimmed" span display="block">
          {localized(metric.name)}
        </Text>
        <Group component="span" justify="space-between" wrap="nowrap" gap="xs">
          <Text span fz="1.4rem" {...(figure.value === null ? { c: 'dimmed', fw: 300 } : { fw: 600 })}>
            {textOf(figure, metric)}
          </Text>
          <Bars values={[...earlier.toReversed(), { period: of.period, value: figure.value }]} />
        </Group>
        {previous ? (
          <Text size="xs" span display="block">
            {tReport('previous')} {previous.text} <TrendMark now={figure} before={previous} />
          </Text>
        ) : null}
        <Text size="xs" c="dimmed" span display="block">
          {basisOf(figure)}
        </Text>
      </Paper>
    </UnstyledButton>
  );
};

const Meaning = ({ figure, metric, of }: Shown) => {
  const earlier = useEarlier({ figure, metric, of });
  const t = useT();
  const tReport = useReportT();
  const localized = useLocalized();
  const textOf = useValue();
  const basisOf = useBasis();
  return (
    <Stack>
      <Text size="xl" fw={600}>
        {textOf(figure, metric)}{' '}
        <Text span size="sm" c="dimmed">
          {basisOf(figure)}
        </Text>
      </Text>
      <Facts
        rows={[
          ...earlier.map(({ period, text }) => [period, text] as const),
          [tReport('definition'), localized(metric.definition)],
          [tReport('formula'), localized(metric.formula)],
          [tReport('source'), localized(metric.source)],
          [t('common.owner'), t(`role.${metric.owner}`)],
        ]}
      />
      <Evidence of={{ ...of, figure: metric.id }} />
    </Stack>
  );
};

type Props = {
  of: ReportInput;
  figures: readonly Figure[];
  /** The id of the metric whose dialog is open. */
  open: string | undefined;
  onOpen: (metric: string | undefined) => void;
};

export const Figures = ({ of, figures, open, onOpen }: Props) => {
  const localized = useLocalized();
  const { data: dictionary, error, refetch } = useQuery(metricsQuery);
  if (error) return <Failed error={error} retry={() => void refetch()} />;
  if (!dictionary) return <Loading />;
  const known = figures.flatMap((figure) => {
    const metric = dictionary.find(({ id }) => id === figure.metric);
    return metric ? [{ figure, metric }] : [];
  });
  const shown = known.find(({ metric }) => metric.id === open);
  return (
    <>
      <SimpleGrid cols={{ base: 1, xs: 2, md: 3, xl: 4 }} spacing="sm">
        {known.map((one) => (
          <Card key={one.metric.id} {...one} of={of} onOpen={() => onOpen(one.metric.id)} />
        ))}
      </SimpleGrid>
      <Dialog
        opened={shown !== undefined}
        onClose={() => onOpen(undefined)}
        title={shown && localized(shown.metric.name)}
        size="xl"
      >
        {shown ? <Meaning {...shown} of={of} /> : null}
      </Dialog>
    </>
  );
};
