import { open, rm } from 'node:fs/promises';
import { readArchive } from '../../backup/archive.ts';
import { OperatorFailure } from '../../failure.ts';
import { operatorScope } from '../../vendor/with-store.ts';
import type { Check } from '../context.ts';

/** Each BSON document begins with its length. */
const countDocuments = (bson: Buffer): number => {
  let count = 0;
  for (let at = 0; at < bson.length; at += Math.max(5, bson.readInt32LE(at))) count += 1;
  return count;
};

export const checkBackup: Check<'backup'> = async ({ store, tenant, masterKey, backUp }, observe) => {
  const { items: events } = await store.audit.list(operatorScope(tenant), { limit: 500 });
  const written = await backUp();
  let missing = events.map(({ event }) => `${tenant}/${event.stream}/${event.seq}\0`);
  let documents = 0;
  try {
    await using file = await open(written.file);
    for await (const { frame, payload } of readArchive(file, 'The backup', masterKey)) {
      if (frame.type !== 'documents') continue;
      documents += countDocuments(payload);
      if (frame.collection === 'audit' && payload.includes(tenant))
        missing = missing.filter((id) => !payload.includes(id));
    }
  } catch (e) {
    if (!(e instanceof OperatorFailure)) throw e;
    return observe('readable', 'invalid', e.message);
  } finally {
    // It holds every vendor's data, and the report's folder is handed to others.
    await rm(written.file, { force: true });
  }
  observe('readable', 'valid', `${written.bytes} B`);
  observe(
    'complete',
    documents === written.documents && written.damaged.length === 0,
    `${documents} / ${written.documents}`,
  );
  observe(
    'current',
    events.length === 0 ? null : missing.length === 0,
    `${events.length - missing.length} / ${events.length}`,
  );
};
