import { writeFile } from 'node:fs/promises';
import { extname, resolve } from 'node:path';
import type { Cli } from '../cli.ts';
import { causeOf, usage } from '../failure.ts';
import { t } from '../language.ts';

export const cannotWrite =
  (name: string) =>
  (error: unknown): never => {
    throw usage(t('file.unwritable', { name, cause: causeOf(error) }));
  };

/** Replaces any file of that name. */
export const saveFile = (cli: Cli, name: string, content: string | Uint8Array): Promise<void> =>
  writeFile(resolve(cli.cwd, name), content).catch(cannotWrite(name));

/** Saves the text and confirms it. */
export const writeOut = async (cli: Cli, file: string, text: string | Uint8Array): Promise<void> => {
  await saveFile(cli, file, text);
  cli.printResult({ file, bytes: Buffer.byteLength(text) }, (result) => t('file.written', result));
};

export const reportSaved = ({ file }: { file: string }): string => t('file.reportSaved', { file });

export const reportFormats = ['pdf', 'html', 'json'] as const;

/** `--format`, else the extension of `--out`, else PDF. */
export const formatOf = (
  { format, out = '' }: { format?: string; out?: string },
  formats: readonly string[],
): string => format ?? formats.find((one) => extname(out) === `.${one}`) ?? 'pdf';
