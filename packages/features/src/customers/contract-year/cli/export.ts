import { open as openFile, rename, rm } from 'node:fs/promises';
import { resolve } from 'node:path';
import { pipeline } from 'node:stream/promises';
import type { Cli } from '@perennial/cli-kit/cli';
import { causeOf, failure } from '@perennial/cli-kit/failure';
import { cannotWrite } from '@perennial/cli-kit/files/write';
import { targetOf } from '@perennial/cli-kit/http/api';
import { open } from '@perennial/cli-kit/http/send';
import { locale, t } from '@perennial/cli-kit/language';

/** Replaces `file` only when the whole bundle has arrived. */
export const exportYear = async (cli: Cli, id: string, file: string): Promise<void> => {
  const target = resolve(cli.cwd, file);
  const partial = `${target}.${process.pid}.part`;
  const handle = await openFile(partial, 'wx').catch(cannotWrite(file));
  try {
    const path = `/v1/contract-years/${encodeURIComponent(id)}/export`;
    const { body } = await open({ ...targetOf(cli, 'intake'), path, query: { lang: locale() } });
    await pipeline(body ?? [], handle.createWriteStream()).catch((error: unknown) => {
      throw failure(t('audit.incomplete', { cause: causeOf(error) }));
    });
    await rename(partial, target).catch(cannotWrite(file));
  } finally {
    await handle.close();
    await rm(partial, { force: true });
  }
  cli.printResult({ file }, (result) => t('year.exported', result));
};
