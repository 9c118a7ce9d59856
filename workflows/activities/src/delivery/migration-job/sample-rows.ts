import { openSource } from '@perennial/connectors/database/open-source';
import type { ReadSpec, RowBatch, SourcePort } from '@perennial/connectors/database/ports';
import type { ResolveSecret } from '@perennial/connectors/database/resolve-connection';
import type { Jobs } from '@perennial/domain/delivery/migration/job/rules';
import type { Field } from '@perennial/domain/delivery/migration/row/rules';
import { tableNamed } from '@perennial/domain/delivery/migration/schema-info/table-named';
import { invalidField } from '@perennial/domain/errors';
import { shorten } from '@perennial/domain/text/rules';
import { msg } from '@perennial/messages/message';

type Sample = Jobs['sample-rows'];

export const maxRows = 5;
const maxLength = 200;
const timeoutMs = 20_000;

export const sampleText = (field: Field): string | null => {
  if (field === null) return null;
  const text =
    typeof field === 'string'
      ? field
      : `\\x${Buffer.from(field.bytes.subarray(0, maxLength)).toString('hex')}`;
  return shorten(text, maxLength);
};

/** Yields the first `count` rows, each as its batch and its index there. */
export async function* firstRows(
  source: SourcePort,
  spec: ReadSpec,
  count: number,
): AsyncGenerator<[RowBatch, number]> {
  // With a key, the server reads only the rows that are needed.
  const last = spec.key.length > 0 ? await source.upperBound(spec) : undefined;
  const upTo = last && (await source.cut(spec, undefined, last, count));
  let left = count;
  for await (const batch of source.read(spec, upTo ? { upTo } : {}, AbortSignal.timeout(timeoutMs))) {
    for (let i = 0; i < Math.min(batch.length, left); i += 1) yield [batch, i];
    left -= batch.length;
    if (left <= 0) return;
  }
}

export const sampleRows = async (
  asks: Sample['asks'],
  resolve: ResolveSecret,
): Promise<Sample['answers']> => {
  const source = await openSource(asks.source, resolve, [], { drafting: true });
  try {
    const table = tableNamed(
      (await source.introspect([asks.table], ['sizes', 'objects'])).tables,
      asks.table,
    );
    if (!table)
      throw invalidField('/table', 'unknown', msg('migration.noSourceTable', { table: asks.table }));
    const columns = table.columns.map(({ name }) => name);
    const first = firstRows(source, { table: table.name, columns, key: table.primaryKey }, maxRows);
    return { columns, rows: await Array.fromAsync(first, ([batch, i]) => batch.row(i).map(sampleText)) };
  } finally {
    await source.close();
  }
};
