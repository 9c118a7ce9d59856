import { contextOf, withClient } from '../../core/bulk-client.ts';

export const recordBackup = (uri: string, takenAt: number): Promise<void> =>
  withClient(uri, async (client) => {
    await contextOf(client).rows.storeInfo.updateOne({ _id: 'store' }, { $max: { lastBackupAt: takenAt } });
  });

/** When the newest complete backup was taken. Whether its file still exists is not known. */
export const lastBackupAt = (uri: string): Promise<number | undefined> =>
  withClient(
    uri,
    async (client) => (await contextOf(client).rows.storeInfo.findOne({ _id: 'store' }))?.lastBackupAt,
  );
