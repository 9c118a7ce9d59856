import type { Batch } from './port.ts';

const maxRows = 10_000;
/** As SQL, a batch must fit MySQL 5.7's default packet of 4 MB, at up to three bytes a character. */
const maxCharacters = 500_000;

export async function* inBatches(blocks: AsyncIterable<Batch> | Iterable<Batch>): AsyncGenerator<Batch> {
  let batch: Batch = [];
  let size = 0;
  for await (const rows of blocks)
    for (const row of rows) {
      if (batch.length === maxRows || (batch.length > 0 && size + row.length > maxCharacters)) {
        yield batch;
        batch = [];
        size = 0;
      }
      batch.push(row);
      size += row.length;
    }
  if (batch.length > 0) yield batch;
}
