import type { Cli } from '../cli.ts';
import { decode, invalidFile, localFaults, readDocument } from './read.ts';

/** Parses a YAML or JSON file that becomes part of a request. The service validates its content. */
export const readData = async <T>(cli: Cli, name: string): Promise<T> => {
  const { bytes, type } = await readDocument(cli, name);
  const { parseFile } = await import('@perennial/domain/input/yaml/parse');
  const parsed = parseFile(decode(bytes), type === 'application/json');
  if ('errors' in parsed) throw invalidFile(cli, name, await localFaults(cli, parsed.errors));
  return parsed.value as T;
};
