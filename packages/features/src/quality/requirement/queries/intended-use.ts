import type { Bilingual } from '@perennial/domain/quality/requirement/rules';
import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import type { Store } from '../../../store.ts';

export const intendedUseId = (product: string, customer: string | undefined): string =>
  customer === undefined ? product : `${product}@${customer}`;

/** The customer's own text, or else the product's. */
export const intendedUse = async (
  { intendedUses }: Pick<Store, 'intendedUses'>,
  scope: Scope,
  product: string,
  customer: string,
): Promise<Bilingual | undefined> =>
  (await intendedUses.get(scope, intendedUseId(product, customer)))?.text ??
  (await intendedUses.get(vendorOf(scope), product))?.text;
