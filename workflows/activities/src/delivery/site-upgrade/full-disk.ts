/** A step that fails on a full disk may be unable to say so, because its output goes to the same disk. */
import { measure } from '@perennial/connectors/upgrade/health/measure';
import type { OrderOutcome } from '@perennial/connectors/upgrade/ports';
import { msg, multiline, type Text } from '@perennial/messages/message';
import { log } from '@temporalio/activity';
import type { OpenSite } from './at-site.ts';

const noSpace = /No space left|Disk quota exceeded|Wrote only \d+ of|设备上没有空间/;
const megabyte = 1_024 * 1_024;

const hasNoSpace = async ({ target, signal }: OpenSite): Promise<boolean> => {
  try {
    const { freeBytes } = await target.facts({ signal });
    return freeBytes !== undefined && freeBytes < megabyte;
  } catch (error) {
    signal.throwIfAborted();
    // The step's own result matters more.
    log.warn('failed to read the free space after a step had failed', { error });
    return false;
  }
};

/** The built-in prerequisites print how much space the backups need. */
const neededSpace = async ({ plan, probed, signal }: OpenSite): Promise<Text[]> => {
  const { run, timeoutMs } = plan.recipe.prerequisites ?? {};
  if (run === undefined) return [];
  const { evidence } = await measure({ kind: 'command', run, timeoutMs }, probed, { signal });
  return [...evidence.matchAll(/(\/.*) has (\d+) MB free, but needs (\d+) MB/g)].map(
    ([, folder = '', free = '', needed = '']) => msg('site.spaceNeeded', { folder, free, needed }),
  );
};

/** Returns the cause if a full disk explains why the step did not pass. */
export const fullDisk = async (
  site: OpenSite,
  { result, output }: OrderOutcome,
): Promise<Text | undefined> => {
  if (result === 'done') return undefined;
  const isFull = noSpace.test(output) || (output.trim() === '' && (await hasNoSpace(site)));
  return isFull ? multiline([msg('site.diskFull'), ...(await neededSpace(site))]) : undefined;
};
