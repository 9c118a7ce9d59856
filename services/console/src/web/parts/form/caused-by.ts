/** The field of a rollback form that decides whether the run draws on the contract. */
import type { Translate } from '../../i18n/hooks.ts';
import type { Field, Values } from './fields.ts';

export const causedByField = (t: Translate): Field => ({
  kind: 'choice',
  name: 'causedBy',
  label: t('rollback.causedBy'),
  choices: [
    { value: 'vendor', label: t('rollback.byVendor') },
    { value: 'customer', label: t('rollback.byCustomer') },
  ],
  initially: 'vendor',
});

export const causedByOf = ({ causedBy }: Values): { causedBy?: 'customer' } =>
  causedBy === 'customer' ? { causedBy } : {};
