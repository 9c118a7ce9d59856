/** Runs the writer hold's scripts in a temporary site folder. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { DatabaseEngine } from '@perennial/domain/delivery/site-data/rules';
import { blockersScript } from '@perennial/domain/delivery/site-data/scripts/hold-sessions';
import { writersIn } from '@perennial/domain/delivery/upgrade/writer-hold/output';
import { connecting, holdSteps } from '@perennial/domain/delivery/upgrade/writer-hold/steps';
import { onTestFinished } from 'vitest';
import { readerFor } from '../probe/sql.ts';
import { GuardedSocket } from '../sql/guarded-socket.ts';
import { readWriters } from '../upgrade/survey/writers.ts';
import { environment } from './env.ts';

type Env = Record<string, string>;

export const heldSite = (engine: DatabaseEngine, url: string, databases: string[], commands: string) => {
  const folder = mkdtempSync(join(tmpdir(), 'held-site-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const [step, sessions] = holdSteps({ builtIn: true }, engine, commands);
  const bash = (script: string, env: Env = {}): string => {
    const { status, stdout, stderr } = spawnSync(
      'bash',
      ['-e', '-o', 'pipefail', '-O', 'inherit_errexit', '-c', script],
      {
        cwd: folder,
        encoding: 'utf8',
        env: { PATH: environment.PATH, HOME: folder, ...env },
      },
    );
    if (status !== 0) throw new Error(`exit ${status}: ${stderr}`);
    return stdout;
  };
  const usual = {
    DATABASE_URL: url,
    PERENNIAL_SITE: 's',
    PERENNIAL_UPGRADE: 'U-1',
    PERENNIAL_DATABASES: databases.join('\n'),
  };
  const running =
    (script = '') =>
    (env: Env = {}): string[] =>
      writersIn(bash(script, { ...usual, ...env })).writers.map(({ state, name, why = '' }) =>
        `${state} ${name.replace(/@\S*| #.*/g, '')} ${why}`.trim(),
      );
  return {
    bash,
    hold: running(step?.run),
    /** Dies when the first statement has taken effect. */
    killedHold: running(
      step?.run.replace('replay 4 <<<"$lines"', '{ head -n 1 <<<"$$lines" | replay 4; kill -9 $$$$; }'),
    ),
    release: running(step?.undo),
    endTransactions: running(sessions?.run),
    blockers: running([...connecting(engine), blockersScript[engine], 'db_blockers "$db"'].join('\n')),
    survey: async (): Promise<string[]> => {
      const reader = await readerFor(url)(url, new GuardedSocket({ trusted: true, allow: [] }), 30_000);
      const { items, unknown } = await readWriters(reader.runOwn, engine, databases).finally(reader.close);
      return [
        ...items.map(({ kind, name, obstacle = '' }) =>
          `${kind} ${name.replace(/@.*/, '')} ${obstacle}`.trim(),
        ),
        ...unknown.map(({ kind }) => `unknown ${kind}`),
      ];
    },
  };
};
