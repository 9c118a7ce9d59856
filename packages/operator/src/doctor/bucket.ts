import { DomainError } from '@perennial/domain/errors';
import { parseMasterKey } from '@perennial/store/platform/master-key/ring';
import { type Finding, failed, ok } from './finding.ts';
import { withStore } from './store.ts';

/** Only reads, so it does not test the permission to write. `key`: a value of PERENNIAL_MASTER_KEY. */
export const checkBucket = async (uri: string, key: string | undefined): Promise<Finding> => {
  const masterKey = parseMasterKey(key);
  try {
    const sample = await withStore({ uri, masterKey }, (store) => store.attachmentStorage.sample());
    if (!sample) return ok('none; attachments are in MongoDB');
    const [damaged] = sample.damaged;
    if (damaged)
      return failed(damaged.error, 'run `perennial storage verify` to list all damaged attachments');
    return ok(`${sample.location} can be listed; sampled objects that match their hash: ${sample.files}`);
  } catch (error) {
    if (!(error instanceof DomainError)) throw error;
    return failed(
      error.message,
      'start the S3 server, or correct its settings with `perennial storage connect`',
    );
  }
};
