/** Rotates the master key, then every tenant's audit signing key, so that the old master key never wraps a new one. */
import { randomUUID } from 'node:crypto';
import { verifierText } from '@perennial/domain/platform/audit/note';
import { isRealVendor } from '@perennial/domain/platform/vendor/scratch';
import { contextOf, withClient } from '../../core/bulk-client.ts';
import type { StoreContext } from '../../core/context.ts';
import { checkSetUp } from '../../set-up/check.ts';
import { restoredTenants } from '../audit/restored-tenants.ts';
import { rotateSealKey, sealKey } from '../audit/seal-key.ts';
import { finishRestore } from '../backup/swap.ts';
import { keepSigningKeyCopy } from './copies.ts';
import { type MasterKeyRotation, type RotationOptions, rotateMasterKey } from './rotate.ts';

export type KeyKind = 'master' | 'signing';

export type KeyRotation = {
  masterKey?: MasterKeyRotation;
  signingKeys: { vendor: string; publicKey: string }[];
  /** Vendors whose signing key stays until their restore is acknowledged. */
  skipped: string[];
};

/** The id of the interrupted rotation of the signing keys, or of a new one. */
const signingRotationId = async ({ rows }: StoreContext): Promise<string> => {
  const id = randomUUID();
  await rows.storeInfo.updateOne(
    { _id: 'store', signingRotation: { $exists: false } },
    { $set: { signingRotation: id } },
  );
  return (await rows.storeInfo.findOne({ _id: 'store' }))?.signingRotation ?? id;
};

/** Resumes an interrupted rotation. @throws StoreNotUsable with a remedy if the keys or the processes are not ready. */
export const rotateStoreKeys = (
  uri: string,
  options: RotationOptions & { only?: KeyKind | undefined },
): Promise<KeyRotation> =>
  withClient(uri, async (client) => {
    const { ring, only, by, reason, anchors, log, signal } = options;
    const context = contextOf(client);
    await finishRestore(client.db());
    await checkSetUp(client.db(), context, { uri, ring });
    const masterKey = only === 'signing' ? undefined : await rotateMasterKey(context, options);
    if (only === 'master') return { masterKey, signingKeys: [], skipped: [] };

    const rotation = masterKey?.id ?? (await signingRotationId(context));
    const skipped = await restoredTenants(context, uri, options);
    const signingKeys: KeyRotation['signingKeys'] = [];
    for (const tenant of (await context.rows.sealKeys.distinct('tenant')).filter(isRealVendor)) {
      if (skipped.includes(tenant)) continue;
      log(`Rotating the audit signing key of ${tenant}`);
      signal.throwIfAborted();
      await keepSigningKeyCopy(
        anchors,
        await rotateSealKey(context, { ...by, tenant }, ring, { rotation, reason }),
      );
      signingKeys.push({
        vendor: tenant,
        publicKey: verifierText((await sealKey(context, tenant, ring)).verifier),
      });
    }
    await context.rows.storeInfo.updateOne({ _id: 'store' }, { $unset: { signingRotation: 1 } });
    return { masterKey, signingKeys, skipped };
  });
