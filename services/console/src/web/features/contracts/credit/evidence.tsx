/** How a credit was calculated: the breach, the clause, the fee and the caps. */

import { List, Text } from '@mantine/core';
import { creditText } from '@perennial/compose/contract-terms';
import { contractTermsMessages } from '@perennial/messages/contracts/contract-terms';
import type { ReactNode } from 'react';
import { useClockName, useLocale, useMessages, useT } from '../../../i18n/hooks.ts';
import { useDuration } from '../../../parts/duration.ts';
import { Instant } from '../../../parts/instant.tsx';
import { useMoney } from '../../../parts/money.ts';
import type { CreditDetail } from './queries.ts';

type Piece = CreditDetail['evidence'][number];

export const CreditEvidence = ({ credit: { evidence, currency } }: { credit: CreditDetail }) => {
  const t = useT();
  const duration = useDuration();
  const clockName = useClockName();
  const money = useMoney();
  const locale = useLocale();
  const c = useMessages(contractTermsMessages);
  const describe = (piece: Piece): ReactNode => {
    switch (piece.kind) {
      case 'breach':
        return (
          <>
            {t('creditBasis.breach', { clock: clockName(piece.clock), over: duration(piece.overrunMs) })}{' '}
            <Instant at={piece.dueAt} />
            {piece.availabilityPct === undefined
              ? null
              : ` · ${c('credit.measured', { percent: `${piece.availabilityPct}` })}`}
            {piece.lateMs === undefined ? null : ` · ${c('credit.late', { time: duration(piece.lateMs) })}`}
            {piece.withdrawnAt ? (
              <>
                {' · '}
                {t('creditBasis.withdrawn')} <Instant at={piece.withdrawnAt} />
              </>
            ) : null}
          </>
        );
      case 'clause':
        return t('creditBasis.clause', {
          id: piece.clause.id,
          contract: `${piece.contract} v${piece.version}`,
          amount: creditText(piece.clause, { currency, locale }),
        });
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
