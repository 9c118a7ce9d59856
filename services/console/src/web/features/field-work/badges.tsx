import { Badge } from '@mantine/core';
import type { RemoteSession, Visit } from '@perennial/client/client';
import { useFieldT } from '../../i18n/field-support.ts';
import { Instant } from '../../parts/instant.tsx';
import { useNow } from '../../parts/now.ts';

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
    {useFieldT()(`visitState.${state}`)}
  </Badge>
);

export const SessionState = ({ state }: Pick<RemoteSession, 'state'>) => (
  <Badge size="sm" variant="light" color={colors[state] ?? 'gray'} flex="none">
    {useFieldT()(`sessionState.${state}`)}
  </Badge>
);

export const ArrivalDue = ({ visit: { arrivalDueAt, checkIn } }: { visit: Visit }) => {
  const [f, now] = [useFieldT(), useNow(30_000)];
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
