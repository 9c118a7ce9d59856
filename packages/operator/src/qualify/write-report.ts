import { createHash } from 'node:crypto';
import { access, constants, mkdir, readdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { locales } from '@perennial/messages/translate';
import { documentPage } from '@perennial/report-layout/page/page';
import { openPrinter } from '@perennial/report-layout/page/printer';
import { failedAs, type RunOptions } from '../backup/installation.ts';
import { messageOf } from '../doctor/finding.ts';
import { OperatorFailure } from '../failure.ts';
import { environmentOf } from '../target.ts';
import { qualificationDocument } from './document.ts';
import type { Qualification } from './protocol.ts';

const stem = 'qualification';

/** Before the checks run. An earlier report is never replaced. */
export const prepareFolder = async (out: string): Promise<void> => {
  await mkdir(out, { recursive: true })
    .then(() => access(out, constants.W_OK))
    .catch(failedAs(`Creating ${out}`, 'name a writable folder with --out'));
  if ((await readdir(out)).some((name) => name.startsWith(`${stem}.`)))
    throw new OperatorFailure(`${out} already holds a report`, 'name another folder with --out');
};

/** Returns the paths. Without a browser there is no PDF, which the installation check reports. */
export const writeReport = async (
  qualification: Qualification,
  out: string,
  options: RunOptions,
): Promise<string[]> => {
  const { log } = options;
  const files: string[] = [];
  const write = async (suffix: string, content: string | Uint8Array): Promise<void> => {
    const file = join(out, `${stem}.${suffix}`);
    await writeFile(file, content);
    files.push(file);
  };
  const json = `${JSON.stringify(qualification, null, 2)}\n`;
  await write('json', json);
  const source = { file: `${stem}.json`, hash: createHash('sha256').update(json).digest('hex') };
  const printer = openPrinter(environmentOf(options).CHROMIUM_PATH || undefined);
  try {
    for (const lang of locales) {
      const page = await documentPage(qualificationDocument(qualification, lang, source));
      await write(`${lang}.html`, page);
      await printer.print(page).then(
        (pdf) => write(`${lang}.pdf`, pdf),
        (error: unknown) => log(`Failed to print ${stem}.${lang}.pdf: ${messageOf(error).split('\n')[0]}`),
      );
    }
  } finally {
    await printer.close();
  }
  return files;
};
