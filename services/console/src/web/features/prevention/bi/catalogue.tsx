import { Stack, Text } from '@mantine/core';
import { biMessages, biPages } from '@perennial/features/prevention/bi/messages';
import { useQuery } from '@tanstack/react-query';
import { api } from '../../../api/client.ts';
import { useLocale, useMessages } from '../../../i18n/hooks.ts';
import { PageTitle } from '../../../parts/page-title.tsx';
import { Rows, Section } from '../../../parts/report-table.tsx';
import { Failed, Loading } from '../../../parts/state.tsx';

export const Catalogue = () => {
  const s = useMessages(biPages);
  const r = useMessages(biMessages);
  const lang = useLocale() === 'zh-CN' ? ('zh' as const) : ('en' as const);
  const { data, error } = useQuery({
    queryKey: ['metrics'],
    queryFn: ({ signal }) => api.get('/v1/metrics', { signal }),
    staleTime: Number.POSITIVE_INFINITY,
  });
  if (!data) return error ? <Failed error={error} /> : <Loading />;
  return (
    <Stack gap="lg">
      <PageTitle title={s('tab.metrics')} />
      {(['erp', 'service'] as const).map((subject) => (
        <Section key={subject} title={s(`subject.${subject}`)}>
          <Rows
            none={''}
            minWidth={860}
            headings={[
              r('metric'),
              r('definition'),
              s('formula'),
              ...(subject === 'erp' ? [s('datedBy'), s('groupBy')] : []),
            ]}
            rows={data.items
              .filter((one) => one.subject === subject)
              .map(({ id, version, name, definition, formula, datedBy, dimensions }) => ({
                key: id,
                cells: [
                  <Stack key="name" gap={0} miw={180} translate="no">
                    <Text size="sm" fw={550}>
                      {name[lang]}
                    </Text>
                    <Text size="xs" c="dimmed">{`${id} · v${version}`}</Text>
                  </Stack>,
                  ...[definition, formula, ...(datedBy ? [datedBy] : [])].map((words) => (
                    <span key={words.en} translate="no">
                      {words[lang]}
                    </span>
                  )),
                  ...(datedBy ? [dimensions.map((one) => r(`by.${one}`)).join(' · ')] : []),
                ],
              }))}
          />
        </Section>
      ))}
    </Stack>
  );
};
