/** How a credit was calculated: the breach, the clause, the fee and the caps. */

import { List, Text } from '@mantine/core';
import type { CreditAmount } from '@perennial/client/client';
import type { ReactNode } from 'react';
import { useClockName, useT } from '../../i18n/hooks.ts';
import { useDuration } from '../../parts/duration.ts';
import { Instant } from '../../parts/instant.tsx';
import { useMoney } from '../../parts/money.ts';
import type { CreditDetail } from './queries.ts';

type Piece = CreditDetail['evidence'][number];

export const CreditEvidence = ({ credit: { evidence, currency } }: { credit: CreditDetail }) => {
  const t = useT();
  const duration = useDuration();
  const clockName = useClockName();
  const money = useMoney();
  const amountOf = ({ fixed, milliPct = 0, period = 'year' }: CreditAmount): string =>
    fixed !== undefined
      ? money(fixed, currency)
      : t('creditBasis.share', { percent: `${milliPct / 1_000}`, per: period });
  const describe = (piece: Piece): ReactNode => {
    switch (piece.kind) {
      case 'breach':
        return (
          <>
            {t('creditBasis.breach', { clock: clockName(piece.clock), over: duration(piece.overrunMs) })}{' '}
            <Instant at={piece.dueAt} />
            {piece.withdrawnAt ? (
              <>
                {' · '}
                {t('creditBasis.withdrawn')} <Instant at={piece.withdrawnAt} />
              </>
            ) : null}
          </>
        );
      case 'clause': {
        const { id, amount, perOverrun } = piece.clause;
        const more = perOverrun
          ? t('creditBasis.perOverrun', {
              amount: amountOf(perOverrun.amount),
              every: duration(perOverrun.everyMs),
            })
          : '';
        return `${t('creditBasis.clause', { id, contract: `${piece.contract} v${piece.version}`, amount: amountOf(amount) })} ${more}`;
      }
      case 'fee':
        return t('creditBasis.fee', { amount: money(piece.annual, piece.currency) });
      case 'cap':
        return t('creditBasis.cap', {
          period: piece.period,
          cap: money(piece.cap, currency),
          used: money(piece.usedBefore, currency),
        });
    }
  };
  return (
    <List size="sm" spacing={4}>
      {evidence.map((piece) => (
        <List.Item key={JSON.stringify(piece)}>
          <Text size="sm" component="span">
            {describe(piece)}
          </Text>
        </List.Item>
      ))}
    </List>
  );
};
