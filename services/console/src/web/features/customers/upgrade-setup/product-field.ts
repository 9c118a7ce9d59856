import type { UpgradeSetup } from '@perennial/client/client';
import type { Field } from '../../../parts/form/fields.ts';

/** Shown only if there is a choice. */
export const productField = (label: string, products: UpgradeSetup['products']): Field => ({
  kind: 'pick',
  name: 'product',
  label,
  choices: products.map(({ id, name }) => ({ value: id, label: name })),
  initially: products.length === 1 ? products[0]?.id : undefined,
  when: () => products.length > 1,
});
