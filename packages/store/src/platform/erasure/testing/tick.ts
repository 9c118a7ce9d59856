import type { ReviewItem } from '@perennial/domain/platform/erasure/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { Store } from '@perennial/features/store';

/** Ticks the open items that `isTicked` selects, keeps the others, and returns whether there were any. */
export const tick = async (
  store: Store,
  scope: Scope,
  person: string,
  isTicked = (_: ReviewItem) => true,
): Promise<boolean> => {
  const { items } = await store.erasures.items(scope, person, { state: 'open', limit: 1_000 });
  if (items.length === 0) return false;
  const idsOf = (ticked: boolean): string[] =>
    items.filter((item) => isTicked(item) === ticked).map(({ id }) => id);
  await store.erasures.review(scope, person, { erase: idsOf(true), keep: idsOf(false), reason: 'reviewed' });
  return true;
};
