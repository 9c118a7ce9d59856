import { existsSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { Cli } from '@perennial/cli-kit/cli';
import { CliFailure, exitCode, usage } from '@perennial/cli-kit/failure';
import { t } from '@perennial/cli-kit/language';
import { joined, labelled, lines } from '@perennial/cli-kit/output/format';
import { restoreLines, type Trusted, verifyBundle } from '@perennial/domain/platform/audit/bundle/verify';

/** Verifies a bundle offline. Exit code 1: it is invalid. Exit code 2: it cannot be checked. */
export const verifyFolder = (cli: Cli, folder: string, trusted: Trusted): void => {
  const dir = resolve(cli.cwd, folder);
  const undecided = t('audit.undecided');
  if (!existsSync(dir)) throw usage(labelled(undecided, t('audit.noFolder', { folder })));
  const read = (path: string) => {
    try {
      return readFileSync(join(dir, path));
    } catch {
      // The verdict names the file as missing.
      return undefined;
    }
  };
  const result = verifyBundle(read, trusted);
  const json = JSON.stringify(result);
  if (result.verdict === 'unknown')
    throw new CliFailure(exitCode.usage, [labelled(undecided, result.why)], json);
  if (result.verdict === 'bad')
    throw new CliFailure(exitCode.other, [labelled(t('audit.failed'), result.what, result.why)], json);
  const { tenant, customer, period, events, size, key } = result;
  cli.printResult(result, () =>
    lines(
      t('audit.bundleVerified', { events, owner: joined('/', tenant, customer), period, size }),
      ...restoreLines(result),
      trusted.key === undefined && t('audit.compareKey', { key }),
    ),
  );
};
