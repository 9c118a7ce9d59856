/** A mapping's constants, such as a tenant's ID, may belong to the customer for whom it was made. */

import { isOwnConstant } from '@perennial/domain/delivery/migration/draft/own-constant';
import type { ColumnPlan } from '@perennial/domain/delivery/migration/plan/rules';
import { editYaml, readYaml } from '@perennial/domain/input/yaml/edit';
import { planFormMessages } from '@perennial/messages/delivery/plan-form';
import { useMessages } from '../../../i18n/hooks.ts';
import type { Values } from '../../../parts/form/fields.ts';
import { FieldsForm } from '../../../parts/form/form.tsx';
import type { WrittenPlan } from './mapping/tables.ts';

/** Columns of one name with one value are asked for once. */
const constantKey = ({ to, value }: ColumnPlan): string | undefined =>
  'constant' in value && value.constant !== null ? `${to} = ${value.constant}` : undefined;

export const constantsIn = (text: string): ColumnPlan[] => {
  const { tables = [] } = readYaml(text) as WrittenPlan;
  const all = tables.flatMap(({ columns = [] }) => columns).filter(constantKey);
  return [...new Map(all.map((one) => [constantKey(one), one])).values()];
};

export const ReusedConstants = ({ text, onDone }: { text: string; onDone: (text: string) => void }) => {
  const p = useMessages(planFormMessages);
  const constants = constantsIn(text);
  const fields = constants.map(({ to, value }, i) => {
    const earlier = ('constant' in value && value.constant) || '';
    // Left empty, so that nobody keeps it by accident.
    const initially = isOwnConstant(to, earlier) ? '' : earlier;
    const label = p('constantOf', { column: to });
    return {
      kind: 'line',
      name: `constant${i}`,
      label,
      hint: p('sheets.earlierValue', { value: earlier }),
      initially,
      optional: earlier === '',
    } as const;
  });
  const withValues = async (values: Values): Promise<string> => {
    const plan = readYaml(text) as WrittenPlan;
    const answered = (column: ColumnPlan): ColumnPlan => {
      const at = constants.findIndex((one) => constantKey(one) === constantKey(column));
      return at < 0 ? column : { ...column, value: { constant: values[`constant${at}`] ?? '' } };
    };
    const tables = plan.tables?.map((one) =>
      one.columns ? { ...one, columns: one.columns.map(answered) } : one,
    );
    return editYaml(text, plan, { ...plan, tables });
  };
  return (
    <FieldsForm
      form={{ fields, bodyOf: (values) => values }}
      button={p('sheets.useValues')}
      send={withValues}
      onDone={onDone}
    />
  );
};
