import { Stack, Text } from '@mantine/core';
import { highlightsOf, reportedQuarter, workTable } from '@perennial/compose/quarterly-report/highlights';
import { useLocale } from '../../../i18n/hooks.ts';
import { Rows, Section } from '../../../parts/report-table.tsx';
import type { Quarterly } from './queries.ts';

export const Work = ({ report, titles }: Pick<Quarterly, 'report' | 'titles'>) => {
  const locale = useLocale();
  const { work, setbacks, credits, limits } = highlightsOf(reportedQuarter(report), locale, titles);
  const { title, headings, rows, note } = workTable(report, locale, titles);
  return (
    <Stack gap="md" translate="no">
      <div>
        {[...work, ...setbacks, ...credits, ...limits].map((line) => (
          <Text key={line} size="sm" c={limits.includes(line) ? 'dimmed' : undefined}>
            {line}
          </Text>
        ))}
      </div>
      {rows.length > 0 ? (
        <Section title={title}>
          <Rows headings={headings} none="" rows={rows.map((cells, i) => ({ key: String(i), cells }))} />
          <Text size="sm" c="dimmed">
            {note}
          </Text>
        </Section>
      ) : null}
    </Stack>
  );
};
