import { mkdir, readdir, writeFile } from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import type { Cli } from '@perennial/cli-kit/cli';
import { causeOf, failure, usage } from '@perennial/cli-kit/failure';
import { cannotWrite } from '@perennial/cli-kit/files/write';
import { targetOf } from '@perennial/cli-kit/http/api';
import { open } from '@perennial/cli-kit/http/send';
import { t } from '@perennial/cli-kit/language';
import { untar } from '@perennial/features/platform/audit/bundle/untar';

/** Unpacks an evidence bundle into a new or empty folder. Writes nothing unless the whole archive arrived. */
export const exportBundle = async (
  cli: Cli,
  query: { period: string; customer?: string },
  out: string,
): Promise<void> => {
  const dir = resolve(cli.cwd, out);
  // Files left from another bundle would fail its verification.
  if ((await readdir(dir).catch(() => [])).length > 0) throw usage(t('audit.notEmpty', { out }));
  const response = await open({ ...targetOf(cli, 'intake'), path: '/v1/audit/export', query });
  const files = await response
    .bytes()
    .then(untar)
    .catch((error: unknown) => {
      throw failure(t('audit.incomplete', { cause: causeOf(error) }));
    });
  for (const { path, bytes } of files) {
    await mkdir(join(dir, dirname(path)), { recursive: true }).catch(cannotWrite(out));
    await writeFile(join(dir, path), bytes).catch(cannotWrite(out));
  }
  cli.out(`${t('audit.exported', { out, count: files.length })}\n`);
};
