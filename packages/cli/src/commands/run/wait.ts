import { setTimeout as delay } from 'node:timers/promises';
import type { Cli } from '@perennial/cli-kit/cli';
import { type CliFailure, failure } from '@perennial/cli-kit/failure';
import { allPages } from '@perennial/cli-kit/http/api';
import { named, t } from '@perennial/cli-kit/language';
import { formatTime, labelled } from '@perennial/cli-kit/output/format';
import { heading } from '@perennial/cli-kit/output/table';
import type { Recalculation } from '@perennial/client/client';
import { oneLine } from '@perennial/domain/text/rules';
import { backOffMs } from '@perennial/domain/time/back-off';
import { progressText } from './render.ts';

/** Polls until the run stops running or `waitSeconds` have passed, and shows its progress on stderr. */
const poll = async (cli: Cli, id: string, waitSeconds: number): Promise<Recalculation> => {
  const until = cli.now() + waitSeconds * 1000;
  let last = '';
  try {
    for (let polls = 0; ; polls += 1) {
      const pauseMs = backOffMs(polls, { firstMs: 100, maxMs: 1_000 });
      const { body: run } = await cli.intake.get('/v1/runs/{id}', { id, query: { limit: 1 } });
      const line = oneLine(
        labelled(
          `${heading('run')} ${run.id}`,
          `${progressText(run)} ${named('recalculationState', run.state)}`,
        ),
      );
      if (line !== last) cli.raw.err(cli.screen() ? `\r\u001b[K${line}` : `${line}\n`);
      last = line;
      if (run.state !== 'running' || cli.now() + pauseMs > until) return run;
      await delay(pauseMs, undefined, { signal: cli.signal });
    }
  } finally {
    if (last !== '' && cli.screen()) cli.err('\n');
  }
};

/**
 * With `--wait`, waits for an SLA recalculation. If tickets failed or time ran out, returns the failure for the command
 * to throw after printing its result.
 */
export const awaitRun = async (
  cli: Cli,
  started: { id: string } | undefined,
): Promise<CliFailure | undefined> => {
  if (!started || cli.flags.wait === undefined) return undefined;
  const { id } = started;
  const run = await poll(cli, id, cli.flags.wait);
  if (run.state === 'running')
    return failure(t('contract.runUnfinished', { id, progress: progressText(run) }));
  if (run.state === 'waiting')
    cli.err(`${t('contract.runScheduled', { time: formatTime(run.effectiveFrom) })}\n`);
  if (run.failed === 0) return undefined;
  const items = await allPages((cursor) =>
    cli.intake.get('/v1/runs/{id}', { id, query: { limit: 500, cursor } }),
  );
  return failure(
    t('contract.runFailed', { id, failed: run.failed, total: run.total }),
    ...items
      .filter(({ state }) => state === 'failed')
      .map(
        ({ ticket, clock, error }) => `  ${oneLine(labelled(`${ticket} ${named('clock', clock)}`, error))}`,
      ),
  );
};
