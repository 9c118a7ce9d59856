import type { StoreContext } from '../../core/context.ts';

/** Notes the ticket of each original mail that a format before 7 stored, while its message has not expired. */
export const linkOriginals = async ({ rows }: StoreContext): Promise<void> => {
  const projection = { 'tenant': 1, 'message.ticket': 1, 'message.original': 1 };
  const cursor = rows.inbound.find({}, { projection, batchSize: 1_000 });
  while (await cursor.hasNext()) {
    const writes = cursor
      .readBufferedDocuments()
      .flatMap(({ tenant, message: { ticket, original } }) =>
        ticket && original
          ? { updateOne: { filter: { _id: `${tenant}/${original.sha256}` }, update: { $set: { ticket } } } }
          : [],
      );
    if (writes.length > 0) await rows.attachments.bulkWrite(writes);
  }
};
