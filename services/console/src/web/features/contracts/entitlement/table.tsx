/** A contract's entitlements: used, reserved and remaining. */

import { Badge, Progress, Table, Text } from '@mantine/core';
import { periodText } from '@perennial/compose/period';
import { useQuery } from '@tanstack/react-query';
import { useLocale, useT } from '../../../i18n/hooks.ts';
import { Empty, Failed, Loading } from '../../../parts/state.tsx';
import { useAmount } from './amount.ts';
import { type Entitlements, entitlementsQuery } from './queries.ts';

type Use = Entitlements['items'][number];

const Bar = ({ use, name }: { use: Use; name: string }) => {
  const t = useT();
  const amount = useAmount();
  const { limit, drawn, reserved, billed, unit } = use;
  const share = (part: number): number => (limit ? Math.min(100, (part * 100) / limit) : 0);
  const texts = [
    drawn > 0 && t('entitlement.used', { amount: amount(drawn, unit) }),
    reserved > 0 && t('entitlement.reserved', { amount: amount(reserved, unit) }),
    billed > 0 && t('entitlement.billed', { amount: amount(billed, unit) }),
  ].filter(Boolean);
  // Imported and recorded work draws on no allowance, so zero would not mean that nothing was done.
  if (limit === null && texts.length === 0) return '–';
  return (
    <>
      {limit === null ? null : (
        <Progress.Root size="md">
          <Progress.Section
            value={share(drawn)}
            aria-label={`${name}: ${t('entitlement.used', { amount: amount(drawn, unit) })}`}
          />
          <Progress.Section
            value={share(reserved)}
            color="orange"
            aria-label={`${name}: ${t('entitlement.reserved', { amount: amount(reserved, unit) })}`}
          />
        </Progress.Root>
      )}
      <Text size="xs" c="dimmed">
        {texts.length > 0 ? texts.join(' · ') : t('entitlement.used', { amount: amount(0, unit) })}
      </Text>
    </>
  );
};

export const EntitlementTable = ({ id }: { id: string }) => {
  const t = useT();
  const amount = useAmount();
  const locale = useLocale();
  const { data, error, refetch } = useQuery(entitlementsQuery(id));
  if (error) return <Failed error={error} retry={() => void refetch()} />;
  if (!data) return <Loading />;
  const items = data.items.filter(
    ({ limit, reserved, drawn, billed }) => limit !== 0 || reserved + drawn + billed > 0,
  );
  if (items.length === 0) return <Empty title={t('entitlement.empty')} />;
  return (
    <Table.ScrollContainer minWidth={480}>
      <Table fz="sm" verticalSpacing={6}>
        <Table.Thead>
          <Table.Tr>
            <Table.Th>{t('entitlement.service')}</Table.Th>
            <Table.Th>{t('entitlement.period')}</Table.Th>
            <Table.Th w="34%">{t('entitlement.usage')}</Table.Th>
            <Table.Th ta="end">{t('entitlement.remaining')}</Table.Th>
          </Table.Tr>
        </Table.Thead>
        <Table.Tbody>
          {items.map((use) => (
            <Table.Tr key={use.service}>
              <Table.Td>{t(`service.${use.service}`)}</Table.Td>
              <Table.Td style={{ whiteSpace: 'nowrap' }}>{periodText(use.period, locale)}</Table.Td>
              <Table.Td>
                <Bar use={use} name={t(`service.${use.service}`)} />
              </Table.Td>
              <Table.Td ta="end">
                {use.free === null ? (
                  t('entitlement.unlimited')
                ) : use.free === 0 ? (
                  <Badge color="red" variant="light" tt="none">
                    {amount(0, use.unit)}
                  </Badge>
                ) : (
                  amount(use.free, use.unit)
                )}
              </Table.Td>
            </Table.Tr>
          ))}
        </Table.Tbody>
      </Table>
    </Table.ScrollContainer>
  );
};
