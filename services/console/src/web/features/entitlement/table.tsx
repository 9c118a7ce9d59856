/** The services of the annual fee: what was used, what is set aside for work under way, and what is left. */
import { Badge, Progress, Table, Text } from '@mantine/core';
import { serviceNames } from '@perennial/domain/entitlement/service-names';
import { useQuery } from '@tanstack/react-query';
import { Empty, Failed, Loading } from '../../parts/state.tsx';
import { useWords } from '../../words/lang.tsx';
import { useSay } from '../../words/names.ts';
import { words } from '../../words/words.ts';
import { type Entitlements, entitlementsQuery } from '../contract/queries.ts';
import { useAmount } from './amount.ts';

const said = words({
  service: ['服务', 'Service'],
  period: ['期间', 'Period'],
  used: ['使用情况', 'Used'],
  left: ['剩余', 'Left'],
  unlimited: ['不限量', 'Unlimited'],
  drawn: [(amount: string) => `已用 ${amount}`, (amount: string) => `${amount} used`],
  reserved: [(amount: string) => `预留 ${amount}`, (amount: string) => `${amount} set aside`],
  billed: [(amount: string) => `另计费 ${amount}`, (amount: string) => `${amount} billed on top`],
  none: ['此合同未约定服务额度', 'This contract counts no services'],
});

type Use = Entitlements['items'][number];

const Bar = ({ use, name }: { use: Use; name: string }) => {
  const w = useWords(said);
  const amount = useAmount();
  const { limit, drawn, reserved, billed, unit } = use;
  const share = (part: number): number => (limit ? Math.min(100, (part * 100) / limit) : 0);
  const texts = [
    drawn > 0 && w.drawn(amount(drawn, unit)),
    reserved > 0 && w.reserved(amount(reserved, unit)),
    billed > 0 && w.billed(amount(billed, unit)),
  ].filter(Boolean);
  return (
    <>
      {limit === null ? null : (
        <Progress.Root size="md">
          <Progress.Section value={share(drawn)} aria-label={`${name}: ${w.drawn(amount(drawn, unit))}`} />
          <Progress.Section
            value={share(reserved)}
            color="orange"
            aria-label={`${name}: ${w.reserved(amount(reserved, unit))}`}
          />
        </Progress.Root>
      )}
      <Text size="xs" c="dimmed">
        {texts.length > 0 ? texts.join(' · ') : w.drawn(amount(0, unit))}
      </Text>
    </>
  );
};

export const EntitlementTable = ({ id }: { id: string }) => {
  const w = useWords(said);
  const say = useSay();
  const amount = useAmount();
  const { data, error, refetch } = useQuery(entitlementsQuery(id));
  if (error) return <Failed error={error} retry={() => void refetch()} />;
  if (!data) return <Loading />;
  if (data.items.length === 0) return <Empty title={w.none} />;
  return (
    <Table.ScrollContainer minWidth={480}>
      <Table fz="sm" verticalSpacing={6}>
        <Table.Thead>
          <Table.Tr>
            <Table.Th>{w.service}</Table.Th>
            <Table.Th>{w.period}</Table.Th>
            <Table.Th w="34%">{w.used}</Table.Th>
            <Table.Th ta="end">{w.left}</Table.Th>
          </Table.Tr>
        </Table.Thead>
        <Table.Tbody>
          {data.items.map((use) => (
            <Table.Tr key={use.service}>
              <Table.Td>{say(serviceNames[use.service])}</Table.Td>
              <Table.Td>{use.period}</Table.Td>
              <Table.Td>
                <Bar use={use} name={say(serviceNames[use.service])} />
              </Table.Td>
              <Table.Td ta="end">
                {use.free === null ? (
                  w.unlimited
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
