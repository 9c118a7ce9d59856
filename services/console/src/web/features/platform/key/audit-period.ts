/** The period that a form asks for with the role auditor. */
import type { Translate } from '../../../i18n/hooks.ts';
import type { Field, Values } from '../../../parts/form/fields.ts';

const when = ({ role }: Values): boolean => role === 'auditor';

export const auditPeriodFields = (t: Translate): Field[] => [
  { kind: 'date', name: 'periodFrom', label: t('auditPeriod.from'), half: true, when },
  { kind: 'date', name: 'periodTo', label: t('auditPeriod.to'), half: true, when },
];

export const auditPeriodIn = (values: Values): { period?: string } =>
  when(values) ? { period: `${values.periodFrom}..${values.periodTo}` } : {};
