import { isDeepStrictEqual } from 'node:util';
import { requireReason } from '@perennial/domain/platform/reason/wanted';
import type { Bilingual } from '@perennial/domain/quality/requirement/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { changesOf } from '@perennial/store/customers/register/changes-of';
import type { UseCaseDeps } from '../../../deps.ts';
import { intendedUseId } from '../queries/intended-use.ts';
import type { Writers } from '../queries/transaction.ts';
import { keepTranslation } from '../rules/merge.ts';
import type { Planned } from '../rules/plan.ts';

/** Staff word the product's, and a customer its own. Without `writers`, only returns what would change. */
export const saveIntendedUse = async (
  { store, now }: Pick<UseCaseDeps, 'store' | 'now'>,
  scope: Scope,
  given: { product: string; text: Bilingual | null; reason?: string },
  writers: Writers | undefined,
): Promise<Planned['change']> => {
  const { product } = given;
  const { customer } = scope;
  const id = intendedUseId(product, customer);
  const old = await store.intendedUses.get(scope, id);
  const text = given.text ? keepTranslation(given.text, old?.text) : undefined;
  if (isDeepStrictEqual(text, old?.text)) return 'unchanged';
  if (old)
    await writers?.intendedUses.update(scope, id, (current) => ({
      record: { ...current, text },
      action: 'updated',
      reason: old.text ? requireReason(given.reason, msg('requirement.replacesUse')) : given.reason,
      changes: changesOf({ text: old.text }, { text }),
    }));
  else
    await writers?.intendedUses.insertAll(
      scope,
      [{ id, product, customer, text, openedAt: now() }],
      'created',
    );
  return old?.text ? 'updated' : 'created';
};
