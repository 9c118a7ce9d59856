/** A table's state. Copied, verified and sealed each get a badge as they are reached. */

import { Badge, Group } from '@mantine/core';
import type { TableState } from '@perennial/domain/delivery/migration/run/rules';
import type { Verdict } from '@perennial/domain/delivery/migration/verdict/rules';
import { useT } from '../../../i18n/hooks.ts';

const stages: readonly TableState[] = ['copied', 'verified', 'sealed'];

type Props = { state: TableState; verdict: Verdict | null; isRehearsal: boolean };

export const Stages = ({ state, verdict, isRehearsal }: Props) => {
  const t = useT();
  const nameOf = (one: TableState): string =>
    isRehearsal ? t('migration.inRehearsal', { text: t(`tableState.${one}`) }) : t(`tableState.${one}`);
  if (state === 'planned' || state === 'copying' || state === 'parked')
    return (
      <Badge size="sm" variant="light" color={state === 'parked' ? 'red' : 'gray'} tt="none">
        {nameOf(state)}
      </Badge>
    );
  return (
    <Group gap={4} wrap="nowrap">
      {(isRehearsal ? [state] : stages.slice(0, stages.indexOf(state) + 1)).map((stage) => (
        <Badge key={stage} size="sm" variant="light" color={isRehearsal ? 'gray' : 'teal'} tt="none">
          {nameOf(stage)}
        </Badge>
      ))}
      {verdict === null || verdict === 'passed' ? null : (
        <Badge size="sm" variant="light" color={verdict === 'failed' ? 'red' : 'orange'} tt="none">
          {t(`verdict.${verdict}`)}
        </Badge>
      )}
    </Group>
  );
};
