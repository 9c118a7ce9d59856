/** Files named on the command line. */
import { readFile } from 'node:fs/promises';
import { extname, resolve } from 'node:path';
import type { Command } from '@commander-js/extra-typings';
import type { FieldError } from '@perennial/client/client';
import type { FieldFault } from '@perennial/domain/errors';
import { fileText } from '@perennial/domain/input/file-text';
import type { Cli } from '../cli.ts';
import { type CliFailure, causeOf, failure, usage } from '../failure.ts';
import { apiLocale } from '../http/api.ts';
import { faultLine } from '../http/problem.ts';
import type { NamedFile } from '../http/send.ts';
import { t } from '../language.ts';
import { choice } from '../options/common.ts';
import { lines } from '../output/format.ts';

/** Content types by file extension. */
type FileTypes = Readonly<Record<string, string>>;

export const documentTypes: FileTypes = {
  '.yaml': 'application/yaml',
  '.yml': 'application/yaml',
  '.json': 'application/json',
};

export const tableTypes: FileTypes = {
  '.csv': 'text/csv',
  '.xlsx': 'application/vnd.openxmlformats-officedocument.spreadsheetml.sheet',
  '.tsv': 'text/csv',
  // Excel's "Unicode Text".
  '.txt': 'text/csv',
};

export const typeOf = (name: string, types: FileTypes): string | undefined =>
  types[extname(name).toLowerCase()];

export const readBytes = async (cli: Cli, name: string): Promise<Uint8Array<ArrayBuffer>> => {
  const bytes = await readFile(resolve(cli.cwd, name)).catch((error: unknown) => {
    throw usage(t('file.unreadable', { name, cause: causeOf(error) }));
  });
  return new Uint8Array(bytes);
};

export const decode = (bytes: Uint8Array): string => new TextDecoder().decode(bytes);

/** Reads a file unchanged, for routes that detect its encoding. */
export const readUpload = async (cli: Cli, name: string, types = documentTypes): Promise<NamedFile> => {
  const type = typeOf(name, types);
  const extensions = Object.keys(types).join(', ');
  if (type === undefined) throw usage(t('file.extension', { name, extensions }));
  return { name, type, bytes: await readBytes(cli, name) };
};

/** Converts a file in UTF-16 or with a byte order mark to plain UTF-8. */
export const asUtf8 = (file: NamedFile): NamedFile => {
  const text = fileText(file.bytes);
  if (text === undefined) throw usage(t('file.notUtf8', { name: file.name }));
  return { ...file, bytes: new TextEncoder().encode(text) };
};

export const readDocument = async (cli: Cli, name: string): Promise<NamedFile> =>
  asUtf8(await readUpload(cli, name));

/** A subcommand with the options that resolve what a file leaves ambiguous. */
export const importCommand = (parent: Command, name: string) =>
  parent
    .command(name)
    .option('--encoding <name>')
    .addOption(choice('--date-order <order>', ['dmy', 'mdy']));

/** Translates the errors that were found offline.  */
export const localFaults = async (cli: Cli, faults: readonly FieldFault[]): Promise<FieldError[]> => {
  const { localized } = await import('@perennial/messages/localize');
  return faults.map((fault) => localized(fault, apiLocale(cli)));
};

/** Prints the errors found in a file and returns the failure to end the command with. */
export const invalidFile = (cli: Cli, name: string, errors: readonly FieldError[]): CliFailure => {
  cli.printResult({ file: name, valid: false, errors }, () =>
    lines(...errors.map((fault) => faultLine(name, fault))),
  );
  return fileErrors(name, errors.length);
};

export const fileErrors = (name: string, count: number): CliFailure =>
  failure(t('file.errors', { name, count }));

/** An upload that is made in memory. `name` stands for it in errors. */
export const textFile = (name: string, text: string, type: string): NamedFile => ({
  name,
  type,
  bytes: new TextEncoder().encode(text),
});
