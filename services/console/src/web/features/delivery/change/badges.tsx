import { Badge } from '@mantine/core';
import type { Change } from '@perennial/client/client';
import { IconAlertTriangle } from '@tabler/icons-react';
import { useT } from '../../../i18n/hooks.ts';

const stateColors = {
  'open': 'gray',
  'approving': 'orange',
  'approved': 'blue',
  'executing': 'blue',
  'verifying': 'blue',
  'closed': 'teal',
  'rolled-back': 'red',
  'rejected': 'red',
  'withdrawn': 'gray',
  'missing': 'gray',
};

export const ChangeStateBadge = ({ state }: { state: Change['state'] | 'missing' }) => (
  <Badge variant="light" color={stateColors[state]}>
    {useT()(`changeState.${state}`)}
  </Badge>
);

const riskColors = { standard: 'gray', normal: 'gray', major: 'orange', emergency: 'red' };

export const RiskBadge = ({ risk }: Pick<Change, 'risk'>) => (
  <Badge
    variant="light"
    color={riskColors[risk]}
    leftSection={risk === 'emergency' ? <IconAlertTriangle size={12} aria-hidden /> : undefined}
  >
    {useT()(`riskClass.${risk}`)}
  </Badge>
);
