/** What a credit rests on, in the order it was reckoned: the broken promise, the clause, the fee, the caps. */
import { List, Text } from '@mantine/core';
import type { CreditAmount } from '@perennial/domain/credit/rules';
import type { ReactNode } from 'react';
import { durationWords, sayDuration } from '../../parts/duration.ts';
import { Instant } from '../../parts/instant.tsx';
import { useMoney } from '../../parts/money.ts';
import { useClockName } from '../../words/clocks.ts';
import { useWords } from '../../words/lang.tsx';
import { words } from '../../words/words.ts';
import type { CreditDetail } from '../contract/queries.ts';

const said = words({
  breach: [
    (clock: string, over: string) => `${clock}超时 ${over}，原到期时间`,
    (clock: string, over: string) => `${clock} was over by ${over}; it was due`,
  ],
  withdrawn: ['；此超时已撤销，时间', '; the breach was withdrawn'],
  clause: [
    (id: string, contract: string, amount: string) => `合同 ${contract} 条款 ${id}：${amount}`,
    (id: string, contract: string, amount: string) => `Clause ${id} of contract ${contract}: ${amount}`,
  ],
  further: [
    (amount: string, every: string) => `，每超时 ${every}（不足亦计）另加 ${amount}`,
    (amount: string, every: string) => `, and ${amount} more for each started ${every} of delay`,
  ],
  share: [
    (percent: string, per: string) => `${per}费用的 ${percent} %`,
    (percent: string, per: string) => `${percent} % of the fee of a ${per}`,
  ],
  year: ['年度', 'year'],
  quarter: ['季度', 'quarter'],
  month: ['月度', 'month'],
  fee: [(amount: string) => `年服务费 ${amount}`, (amount: string) => `Annual fee: ${amount}`],
  cap: [
    (period: string, cap: string, used: string) => `${period} 抵扣上限 ${cap}，此前已用 ${used}`,
    (period: string, cap: string, used: string) =>
      `Cap of ${period}: ${cap}, of which ${used} was used before`,
  ],
});

type Piece = CreditDetail['evidence'][number];

export const CreditEvidence = ({ credit: { evidence, currency } }: { credit: CreditDetail }) => {
  const w = useWords(said);
  const time = useWords(durationWords);
  const clockName = useClockName();
  const money = useMoney();
  const amountOf = (amount: CreditAmount): string =>
    'fixed' in amount
      ? money(amount.fixed, currency)
      : w.share(`${amount.milliPct / 1_000}`, w[amount.period]);
  const say = (piece: Piece): ReactNode => {
    switch (piece.kind) {
      case 'breach':
        return (
          <>
            {w.breach(clockName(piece.clock), sayDuration(piece.overrunMs, time))}{' '}
            <Instant at={piece.dueAt} />
            {piece.withdrawnAt ? (
              <>
                {w.withdrawn} <Instant at={piece.withdrawnAt} />
              </>
            ) : null}
          </>
        );
      case 'clause': {
        const { id, amount, perOverrun } = piece.clause;
        const more = perOverrun
          ? w.further(amountOf(perOverrun.amount), sayDuration(perOverrun.everyMs, time))
          : '';
        return `${w.clause(id, `${piece.contract} v${piece.version}`, amountOf(amount))}${more}`;
      }
      case 'fee':
        return w.fee(money(piece.annual, piece.currency));
      case 'cap':
        return w.cap(piece.period, money(piece.cap, currency), money(piece.usedBefore, currency));
    }
  };
  return (
    <List size="sm" spacing={4}>
      {evidence.map((piece) => (
        <List.Item key={JSON.stringify(piece)}>
          <Text size="sm" component="span">
            {say(piece)}
          </Text>
        </List.Item>
      ))}
    </List>
  );
};
