import { invalidField } from '@perennial/domain/errors';
import { textHash } from '@perennial/domain/platform/hash/text';
import { requireReason } from '@perennial/domain/platform/reason/wanted';
import { canonicalText } from '@perennial/domain/platform/signature/canonicalize';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { UseCaseDeps } from '../../../deps.ts';
import type { Product } from '../records.ts';

type Options = { dryRun?: boolean | undefined; reason?: string | undefined };

export type SavedProduct = Product & { change: 'created' | 'updated' | 'unchanged' };

/** Stores the file as the product's next version, unless only its comments or layout differ. */
export const saveProduct = async (
  { store, now }: Pick<UseCaseDeps, 'store' | 'now'>,
  scope: Scope,
  { file, text }: Pick<Product, 'file' | 'text'>,
  { dryRun, reason }: Options = {},
): Promise<SavedProduct> => {
  const id = file.product;
  const hash = textHash(canonicalText(file));
  const old = await store.products.get(scope, id);
  if (old?.hash === hash) return { ...old, change: 'unchanged' };
  const version = (old?.version ?? 0) + 1;
  const next = {
    id,
    version,
    hash,
    file,
    text,
    savedAt: now(),
    savedBy: scope.actor.id,
    openedAt: old?.openedAt ?? now(),
  };
  const change = old ? 'updated' : 'created';
  if (dryRun) return { ...next, tenant: scope.tenant, rev: 0, change };

  const replace = async (replaced: Product): Promise<Product | undefined> => {
    const why = requireReason(reason, msg('reason.recordExists', { register: 'products', id }));
    // The history is written first, so that a crash in between loses no version.
    await store.productVersions.create(scope, { ...replaced, id: `${id}@${replaced.version}` }, 'replaced');
    const changes = [{ path: '/hash', old: replaced.hash, new: hash }];
    return store.products.update(scope, id, (current) =>
      current.version === replaced.version
        ? { record: { ...current, ...next }, action: 'saved', reason: why, changes }
        : undefined,
    );
  };
  const saved = await (old ? replace(old) : store.products.create(scope, next, 'saved'));
  if (saved?.hash !== hash) throw invalidField('', 'changed', msg('product.changed', { id }));
  return { ...saved, change };
};
