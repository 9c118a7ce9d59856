import { Badge } from '@mantine/core';
import type { Release } from '@perennial/client/client';
import { useT } from '../../../i18n/hooks.ts';

const colors = { draft: 'gray', released: 'teal', withdrawn: 'red' };

export const ReleaseState = ({ state }: Pick<Release, 'state'>) => (
  <Badge variant="light" color={colors[state]}>
    {useT()(`releaseState.${state}`)}
  </Badge>
);
