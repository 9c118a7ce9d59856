/** A contract's upcoming key dates. */

import { Text, Timeline } from '@mantine/core';
import { localName } from '@perennial/messages/format/name';
import { useQuery } from '@tanstack/react-query';
import { useLocale, useT } from '../../../i18n/hooks.ts';
import { entitlementsQuery, useAmount } from '../entitlement/index.ts';
import { type Obligation, obligationsOf } from './obligations.ts';
import type { Contract } from './queries.ts';

export const ObligationCalendar = ({ contract, today }: { contract: Contract; today: string }) => {
  const t = useT();
  const amount = useAmount();
  const locale = useLocale();
  const { data } = useQuery(entitlementsQuery(contract.id));
  const textOf = (one: Obligation): string => {
    if (one.kind === 'end') return t('contract.ends');
    if (one.kind === 'deliver')
      return t('contract.unused', { service: t(`service.${one.service}`), left: amount(one.left, one.unit) });
    return t('contract.phaseBegins', { name: localName(one, locale) });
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
