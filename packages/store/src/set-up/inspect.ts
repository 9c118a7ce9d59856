/** The checks of a starting service, without the repairs that it makes. Nothing here writes. */

import { contextOf, withClient } from '../core/bulk-client.ts';
import { isRestoreUnfinished } from '../platform/backup/swap.ts';
import { type MasterKey, ringOf } from '../platform/master-key/ring.ts';
import { checkedFormat, checkMasterKey } from './check.ts';
import { storeFormat } from './format.ts';
import { StoreNotUsable } from './not-usable.ts';

/** @throws StoreNotUsable */
export const inspectStore = (uri: string): Promise<number> =>
  withClient(uri, async (client) => {
    if (await isRestoreUnfinished(client.db()))
      throw new StoreNotUsable('notSetUp', 'A restore was interrupted', 'start Perennial, which finishes it');
    const format = await checkedFormat(client.db(), contextOf(client));
    if (format < storeFormat)
      throw new StoreNotUsable(
        'notSetUp',
        `The store has format ${format}, but this build needs format ${storeFormat}`,
        'take a backup, stop the old release, then run `perennial setup` or `perennial up`',
      );
    return format;
  });

/** Returns false if the store is not bound to a master key yet. @throws StoreNotUsable if it is bound to another one. */
export const inspectMasterKey = (uri: string, masterKey: MasterKey): Promise<boolean> =>
  withClient(uri, async (client) => {
    const context = contextOf(client);
    const { storeInfo, dataKeys, sealKeys } = context.rows;
    const found = await Promise.all([
      storeInfo.findOne({ keyCheck: { $exists: true } }),
      dataKeys.findOne(),
      sealKeys.findOne(),
    ]);
    if (!found.some(Boolean)) return false;
    await checkMasterKey(context, ringOf(masterKey));
    return true;
  });
