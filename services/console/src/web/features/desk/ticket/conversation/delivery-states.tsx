/** Whether a message has reached each of its readers. For staff only. */

import { Text } from '@mantine/core';
import type { TicketDeliveries } from '@perennial/client/client';
import { eventsOfAction } from '@perennial/domain/desk/ticket/record/same-action';
import { useQuery } from '@tanstack/react-query';
import { useMe } from '../../../../api/me.ts';
import { useT } from '../../../../i18n/hooks.ts';
import { deliveriesQuery, type TicketDetail, type TimelineEvent } from '../queries.ts';

type Delivery = TicketDeliveries['items'][number];

export const useDeliveries = ({ no, updatedAt }: TicketDetail): TicketDeliveries | undefined =>
  useQuery({ ...deliveriesQuery(no, updatedAt), enabled: useMe().can('delivery.read') }).data;

/** One action is one mail, which is filed under one of the action's events. */
export const deliveriesOf = (
  event: TimelineEvent,
  events: readonly TimelineEvent[],
  all: readonly Delivery[],
): Delivery[] => {
  if (event.visibility === 'internal') return [];
  const action = eventsOfAction(event, events);
  return all.filter(({ seq }) => action.some((one) => one.seq === seq));
};

export const DeliveryStates = ({ deliveries }: { deliveries: readonly Delivery[] }) => {
  const t = useT();
  return deliveries.map(({ address, channel, state, createdAt }) => (
    <Text
      key={`${address} ${createdAt}`}
      size="xs"
      c={state === 'failed' ? 'red' : 'dimmed'}
      style={{ overflowWrap: 'anywhere' }}
    >
      {t(`messageDelivery.${state}`, { address: channel === 'wecom-kf' ? t('channel.wecom') : address })}
    </Text>
  ));
};
