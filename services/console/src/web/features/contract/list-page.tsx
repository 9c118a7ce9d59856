/** The list of contracts. */

import { Anchor, Card, Group, SimpleGrid, Stack, Text } from '@mantine/core';
import { IconPlus } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { useNameOf } from '../../api/directory.ts';
import { useMe } from '../../api/me.ts';
import { useLocale, useT } from '../../i18n/hooks.ts';
import { ButtonLink } from '../../parts/links.tsx';
import { useMoney } from '../../parts/money.ts';
import { PageTitle } from '../../parts/page-title.tsx';
import { Empty, Failed, Loading } from '../../parts/state.tsx';
import { contractsQuery } from './queries.ts';

export const ContractsPage = () => {
  const t = useT();
  const locale = useLocale();
  const nameOf = useNameOf();
  const { can } = useMe();
  const money = useMoney();
  const { data, error, refetch } = useQuery(contractsQuery);
  return (
    <Stack>
      <PageTitle
        title={t('page.contracts')}
        actions={
          can('contract.write') ? (
            <ButtonLink to="/contracts/new" size="xs" leftSection={<IconPlus size={16} stroke={1.75} />}>
              {t('contract.new')}
            </ButtonLink>
          ) : undefined
        }
      />
      {error ? <Failed error={error} retry={() => void refetch()} /> : null}
      {!data && !error ? <Loading /> : null}
      {data?.length === 0 ? <Empty title={t('common.noContracts')}>{t('contract.emptyHint')}</Empty> : null}
      <SimpleGrid cols={{ base: 1, sm: 2, xl: 3 }}>
        {data?.map(({ id, customer, title, titleZh, from, to, annualFee, version }) => (
          <Card key={id} withBorder component="article" aria-label={id}>
            <Group justify="space-between" wrap="nowrap">
              <Anchor component={Link} to={`/contracts/${id}`} fw={600} data-row>
                {(locale === 'zh-CN' ? (titleZh ?? title) : (title ?? titleZh)) ?? id}
              </Anchor>
              <Text size="xs" c="dimmed">
                v{version}
              </Text>
            </Group>
            <Text size="sm">{nameOf('customers', customer)}</Text>
            <Text size="sm" c="dimmed">
              {from} – {to}
              {annualFee
                ? ` · ${t('contract.annualFee', { sum: money(annualFee.amount, annualFee.currency) })}`
                : ''}
            </Text>
          </Card>
        ))}
      </SimpleGrid>
    </Stack>
  );
};
