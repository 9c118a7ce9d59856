/** The contracts a reader may see: whose, for how long, and what they are worth. */
import { Anchor, Card, Group, SimpleGrid, Stack, Text } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { pageNames } from '../../app/pages.ts';
import { useMoney } from '../../parts/money.ts';
import { PageTitle } from '../../parts/page-title.tsx';
import { Empty, Failed, Loading } from '../../parts/state.tsx';
import { useLang, useWords } from '../../words/lang.tsx';
import { words } from '../../words/words.ts';
import { useNameOf } from '../register/directory.ts';
import { contractsQuery } from './queries.ts';

const said = words({
  none: ['没有合同', 'No contracts'],
  how: [
    '组长用 perennial contract apply 录入合同文件。',
    'A lead enters a contract file with perennial contract apply.',
  ],
  fee: [(sum: string) => `年费 ${sum}`, (sum: string) => `${sum} a year`],
});

export const ContractsPage = () => {
  const w = useWords(said);
  const names = useWords(pageNames);
  const { lang } = useLang();
  const nameOf = useNameOf();
  const money = useMoney();
  const { data, error, refetch } = useQuery(contractsQuery);
  return (
    <Stack>
      <PageTitle title={names.contracts} />
      {error ? <Failed error={error} retry={() => void refetch()} /> : null}
      {!data && !error ? <Loading /> : null}
      {data?.length === 0 ? <Empty title={w.none}>{w.how}</Empty> : null}
      <SimpleGrid cols={{ base: 1, sm: 2, xl: 3 }}>
        {data?.map(({ id, customer, title, titleZh, from, to, annualFee, version }) => (
          <Card key={id} withBorder component="article" aria-label={id}>
            <Group justify="space-between" wrap="nowrap">
              <Anchor component={Link} to={`/contracts/${id}`} fw={600} data-row>
                {(lang === 'zh-CN' ? (titleZh ?? title) : (title ?? titleZh)) ?? id}
              </Anchor>
              <Text size="xs" c="dimmed">
                v{version}
              </Text>
            </Group>
            <Text size="sm">{nameOf('customers', customer)}</Text>
            <Text size="sm" c="dimmed">
              {from} – {to}
              {annualFee ? ` · ${w.fee(money(annualFee.amount, annualFee.currency))}` : ''}
            </Text>
          </Card>
        ))}
      </SimpleGrid>
    </Stack>
  );
};
