/** Copied, verified, sealed: three things that are known one after the other, and none of them says another. */
import { Badge, Group } from '@mantine/core';
import type { TableState } from '@perennial/domain/migration/run/rules';
import type { Verdict } from '@perennial/domain/migration/verdict/rules';
import { useWords } from '../../words/lang.tsx';
import { tableStateWords } from '../../words/migration.ts';
import { useNames } from '../../words/names.ts';

const stages: readonly TableState[] = ['copied', 'verified', 'sealed'];

type Props = { state: TableState; verdict: Verdict | null };

export const Stages = ({ state, verdict }: Props) => {
  const w = useWords(tableStateWords);
  const nameOf = useNames();
  if (state === 'planned' || state === 'copying' || state === 'parked')
    return (
      <Badge size="sm" variant="light" color={state === 'parked' ? 'red' : 'gray'} tt="none">
        {w[state]}
      </Badge>
    );
  return (
    <Group gap={4} wrap="nowrap">
      {stages.slice(0, stages.indexOf(state) + 1).map((stage) => (
        <Badge key={stage} size="sm" variant="light" color="teal" tt="none">
          {w[stage]}
        </Badge>
      ))}
      {verdict === null || verdict === 'passed' ? null : (
        <Badge size="sm" variant="light" color={verdict === 'failed' ? 'red' : 'orange'} tt="none">
          {nameOf('verdict', verdict)}
        </Badge>
      )}
    </Group>
  );
};
