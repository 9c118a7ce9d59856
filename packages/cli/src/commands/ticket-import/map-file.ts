/** The file of `--map`. */
import type { Cli } from '@perennial/cli-kit/cli';
import { decode, invalidFile, localFaults, readDocument } from '@perennial/cli-kit/files/read';
import { faultsOf } from '@perennial/domain/input/faults';
import { parseFile } from '@perennial/domain/input/yaml/parse';
import { withLines } from '@perennial/domain/input/yaml/with-lines';
import { type ColumnMap, columnMapSchema } from '@perennial/domain/ticket-import/column-map';

export const readColumnMap = async (cli: Cli, name: string | undefined): Promise<ColumnMap> => {
  if (name === undefined) return columnMapSchema.parse({});
  const file = await readDocument(cli, name);
  const document = parseFile(decode(file.bytes), file.type === 'application/json');
  if ('errors' in document) throw invalidFile(cli, name, await localFaults(cli, document.errors));
  const parsed = columnMapSchema.safeParse(document.value ?? {});
  if (parsed.success) return parsed.data;
  throw invalidFile(cli, name, await localFaults(cli, withLines(faultsOf(parsed.error), document.lineOf)));
};
