/** The days on which the contract asks for something, the next first. */
import { Text, Timeline } from '@mantine/core';
import { serviceNames } from '@perennial/domain/entitlement/service-names';
import { useQuery } from '@tanstack/react-query';
import { useLang, useWords } from '../../words/lang.tsx';
import { useSay } from '../../words/names.ts';
import { words } from '../../words/words.ts';
import { useAmount } from '../entitlement/amount.ts';
import { type Obligation, obligationsOf } from './obligations.ts';
import { type Contract, entitlementsQuery } from './queries.ts';

const said = words({
  deliver: [
    (service: string, left: string) => `${service}：尚有 ${left} 未使用`,
    (service: string, left: string) => `${service}: ${left} not used yet`,
  ],
  phase: [(name: string) => `SLA 阶段开始：${name}`, (name: string) => `Stage begins: ${name}`],
  end: ['合同到期', 'The contract ends'],
});

export const ObligationCalendar = ({ contract, today }: { contract: Contract; today: string }) => {
  const w = useWords(said);
  const say = useSay();
  const amount = useAmount();
  const { lang } = useLang();
  const { data } = useQuery(entitlementsQuery(contract.id));
  const textOf = (one: Obligation): string => {
    if (one.kind === 'end') return w.end;
    if (one.kind === 'deliver') return w.deliver(say(serviceNames[one.service]), amount(one.left, one.unit));
    return w.phase(lang === 'zh-CN' ? (one.nameZh ?? one.name) : one.name);
  };
  return (
    <Timeline bulletSize={12} lineWidth={2}>
      {[...Map.groupBy(obligationsOf(contract, data?.items ?? [], today), ({ on }) => on)].map(
        ([on, ofDay]) => (
          <Timeline.Item key={on}>
            <Text size="xs" c="dimmed">
              {on}
            </Text>
            {ofDay.map((one) => (
              <Text key={textOf(one)} size="sm">
                {textOf(one)}
              </Text>
            ))}
          </Timeline.Item>
        ),
      )}
    </Timeline>
  );
};
