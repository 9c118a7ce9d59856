import { List, Text } from '@mantine/core';
import { unmappedExclusions } from '@perennial/domain/delivery/migration/draft/unmapped';
import { exclusionKinds } from '@perennial/domain/delivery/migration/plan/rules';
import type { SchemaInfo } from '@perennial/domain/delivery/migration/schema-info/rules';
import { planFormMessages } from '@perennial/messages/delivery/plan-form';
import { useMemo } from 'react';
import { useMessages } from '../../../../i18n/hooks.ts';
import { DialogButton } from '../../../../parts/form/dialog-button.tsx';
import { entriesOf, type WrittenPlan } from './tables.ts';

type Props = {
  plan: WrittenPlan;
  source: SchemaInfo;
  target: SchemaInfo;
  onDone: (plan: WrittenPlan) => void;
};

/** Lists what is not mapped, and excludes all of it by name. */
export const ExcludeRest = ({ plan, source, target, onDone }: Props) => {
  const p = useMessages(planFormMessages);
  const drafted = useMemo(
    () => unmappedExclusions({ ...plan, tables: entriesOf(plan) }, source, target),
    [plan, source, target],
  );
  if (drafted.length === 0 || entriesOf(plan).length === 0) return null;
  const render = () => (
    <List size="sm" spacing="xs">
      {drafted.map((one) => (
        <List.Item key={one.reason}>
          {one.reason}
          <Text size="sm" fw={500} translate="no">
            {exclusionKinds.flatMap((kind) => one[kind] ?? []).join(', ')}
          </Text>
        </List.Item>
      ))}
    </List>
  );
  return (
    <DialogButton
      size="compact-xs"
      label={p('excludeRest')}
      submit={p('apply')}
      form={{ fields: [{ kind: 'slot', name: 'rest', label: '', render }], bodyOf: (values) => values }}
      send={async () => onDone({ ...plan, exclude: [...(plan.exclude ?? []), ...drafted] })}
      changes={['launch']}
    />
  );
};
