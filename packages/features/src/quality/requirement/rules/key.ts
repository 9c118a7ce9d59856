import { halfWidth } from '@perennial/domain/input/half-width';
import { textHash } from '@perennial/domain/platform/hash/text';
import type { RequirementSpec } from '@perennial/domain/quality/requirement/rules';

type Keyed = Pick<RequirementSpec, 'key' | 'customer'>;

/** Keys and module names are compared without regard to case and width. */
export const folded = (name: string): string => halfWidth(name).trim().toLowerCase();

/** Safe in a URL, and recognisable in the audit log. */
export const requirementId = (product: string, { key, customer = '' }: Keyed): string =>
  `${folded(key).replaceAll(/[^a-z0-9-]/g, '') || 'r'}-${textHash(`${product}/${customer}/${folded(key)}`).slice(0, 12)}`;

const { compare } = new Intl.Collator('en', { numeric: true });

/** The product's come first, and URS-2 before URS-10. */
export const byKey = (a: Keyed, b: Keyed): number =>
  compare(a.customer ?? '', b.customer ?? '') || compare(a.key, b.key);
