import { quote } from '@perennial/domain/delivery/site-data/scripts/bash';
import type { TargetRef } from '@perennial/domain/delivery/upgrade/target/rules';
import { openTarget, shellOf } from '../upgrade/open-target.ts';
import type { Gateway } from './gateway.ts';

/** Logs in and looks at the site's folder. It runs none of the vendor's scripts, and creates no journal. */
export const inspectFolder = async (
  { host }: Gateway,
  target: Exclude<TargetRef, { kind: 'agent' }>,
  signal: AbortSignal,
): Promise<{ isWritable: boolean; hasBash: boolean }> => {
  // Opening it resolves its secrets.
  await (await openTarget(target, host)).close();
  const shell = await shellOf(target, host);
  const script = `cd ${quote(target.folder)} && test -w . || exit 3\ncommand -v bash || exit 4\n`;
  const { exitCode } = await shell.run(script, { signal }).finally(shell.close);
  return { isWritable: exitCode === 0 || exitCode === 4, hasBash: exitCode === 0 };
};
