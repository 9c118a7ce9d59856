/** Keeps the tour's file up to date, and runs the program that makes the demo's migrations and upgrades. */
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, openSync } from 'node:fs';
import { join } from 'node:path';
import { type Tour, tourFile } from '@perennial/domain/platform/demo/rules';
import { installed, rootOf } from '../here.ts';
import type { StartOptions } from '../options.ts';
import { writeJson } from '../process/files.ts';
import type { Ready } from '../ready.ts';

/** What that program reports: stops of the tour, and a line for the terminal. */
export type RunsReport = { tour?: Tour; line?: string };

type Options = Pick<StartOptions, 'stories' | 'runs'> & { dir: string };

/** In the data folder: the sample sites, their databases and the numbers of their runs. */
export const runsFolder = 'demo-runs';

export const withoutRuns = (problem: string): RunsReport => ({
  tour: { cutover: { problem }, rollback: { problem }, temporal: { problem } },
  line: `The demo's migrations and upgrades are not running: ${problem}`,
});

export const whyNoRuns = ({ stories, runs, dir }: Options): string | undefined => {
  if (!stories) return 'it was started with --no-stories';
  if (runs === false) return 'it was started with --no-runs';
  if (dir.includes(',')) return 'PERENNIAL_SITE_FOLDERS cannot name a data folder with a comma';
  return installed ? 'their sample ERP is only in a clone of the repository; run npm start there' : undefined;
};

/** The page of the last record that a list has, or else the list's own page. */
const stopAt = async ({ intake, keys }: Ready, list: string, query: string): Promise<Tour['ticket']> => {
  try {
    const response = await fetch(`${intake}/v1/${list}?${query}`, {
      headers: { Authorization: `Bearer ${keys?.lead}` },
    });
    if (!response.ok) throw new Error(`status ${response.status}`);
    const { items }: { items: { no?: string; id?: string }[] } = JSON.parse(await response.text());
    const record = items.at(-1);
    return { url: record ? `/${list}/${record.no ?? record.id}` : `/${list}` };
  } catch (error) {
    return { problem: `failed to list ${list}: ${error}` };
  }
};

const forkRuns = (dir: string, report: (report: RunsReport) => void): (() => Promise<void>) => {
  const file = join(dir, 'log', 'demo-runs.log');
  const log = openSync(file, 'a', 0o600);
  // In its own process group, so that Ctrl-C does not stop the databases before the workers.
  const child = fork(join(rootOf(), 'examples/scenarios/src/tour/main.ts'), [dir], {
    detached: true,
    stdio: ['ignore', log, log, 'ipc'],
  });
  closeSync(log);
  child.on('message', report).once('exit', (code) => {
    if (code !== 0 && !child.killed) report(withoutRuns(`their process failed; see ${file}`));
  });
  return async () => {
    if (!child.kill()) return;
    // A download blocks the process, so that it cannot handle the signal.
    const timer = setTimeout(() => child.kill('SIGKILL'), 20_000);
    await once(child, 'exit');
    clearTimeout(timer);
  };
};

/** Returns at once, with the function that stops the sample sites. */
export const startTour = (
  options: Options,
  ready: Ready,
  say: (line: string) => void,
): (() => Promise<void>) | undefined => {
  const tour: Tour = {};
  const report = ({ tour: stops, line }: RunsReport): void => {
    writeJson(join(options.dir, tourFile), Object.assign(tour, stops));
    if (line) say(line);
  };
  void Promise.all([
    stopAt(ready, 'tickets', 'level=P1&state=new'),
    stopAt(ready, 'contract-years', 'contract=acme-service'),
  ]).then(([ticket, year]) => report({ tour: { ticket, year } }));
  const why = ready.demoLink ? whyNoRuns(options) : 'they need a stack whose URLs are on localhost';
  report(why ? withoutRuns(why) : {});
  return why ? undefined : forkRuns(options.dir, report);
};
