import { Badge } from '@mantine/core';
import type { RemoteSession, Visit } from '@perennial/client/client';
import { fieldSupportMessages } from '@perennial/features/billing/field-work/messages';
import { useMessages } from '../../../i18n/hooks.ts';
import { Instant } from '../../../parts/instant.tsx';
import { useNow } from '../../../parts/now.ts';

const colors: Partial<Record<Visit['state'] | RemoteSession['state'], string>> = {
  'requested': 'orange',
  'consented': 'blue',
  'active': 'teal',
  'stopped': 'red',
  'dispatched': 'blue',
  'on-site': 'teal',
  'reported': 'orange',
  'disputed': 'red',
};

export const VisitState = ({ state }: Pick<Visit, 'state'>) => (
  <Badge size="sm" variant="light" color={colors[state] ?? 'gray'} flex="none">
    {useMessages(fieldSupportMessages)(`visitState.${state}`)}
  </Badge>
);

export const SessionState = ({ state }: Pick<RemoteSession, 'state'>) => (
  <Badge size="sm" variant="light" color={colors[state] ?? 'gray'} flex="none">
    {useMessages(fieldSupportMessages)(`sessionState.${state}`)}
  </Badge>
);

export const ArrivalDue = ({ visit: { arrivalDueAt, checkIn } }: { visit: Visit }) => {
  const f = useMessages(fieldSupportMessages);
  const now = useNow(30_000);
  if (!arrivalDueAt) return null;
  const isLate = (checkIn ? Date.parse(checkIn.at) : now) > Date.parse(arrivalDueAt);
  return (
    <>
      <Instant at={arrivalDueAt} />{' '}
      {isLate ? (
        <Badge component="span" size="sm" variant="light" color="red">
          {f('visit.late')}
        </Badge>
      ) : null}
    </>
  );
};
