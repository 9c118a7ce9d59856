/** The writer hold as steps of a plan. Each `run` holds, each `undo` releases, and both can be repeated. */
import type { DatabaseEngine } from '../../site-data/rules.ts';
import { compact, quote } from '../../site-data/scripts/bash.ts';
import { preamble, readUrl } from '../../site-data/scripts/common.ts';
import * as scripts from '../../site-data/scripts/hold.ts';
import { holdEngines } from '../../site-data/scripts/hold-engines.ts';
import { mysql } from '../../site-data/scripts/mysql.ts';
import { endOpenTransactions } from '../../site-data/scripts/open-transactions.ts';
import { postgresql } from '../../site-data/scripts/postgresql.ts';
import type { Step } from '../plan/rules.ts';
import { sessionsStep, type WriterSettings } from './rules.ts';

const stepOf = (id: string, lines: string[]): Step => ({
  id,
  run: [`step=${id}`, scripts.holdFolder, scripts.leaveReleaseScript, ...lines].join('\n'),
  undo: [`step=${id}`, scripts.holdFolder, scripts.runRelease].join('\n'),
  timeoutMs: 5 * 60_000,
});

/** Cut short, because an agent limits the length of a script. */
const matchesIn = (text: string, pattern: RegExp): string =>
  quote([...new Set(text.match(pattern))].join('\n').replaceAll(/['\0]/g, ' ').slice(0, 400));

const configurationFile = /(?<![\w./-])[\w./-]*\.(cnf|conf|cfg|ini|env|properties|ya?ml|toml|json|xml|sh)\b/g;

/** The start of a script that uses the site's database. */
export const connecting = (engine: DatabaseEngine): string[] => [
  preamble,
  readUrl,
  { mysql, postgresql }[engine].connect,
  'db_connect',
];

const builtInStep = (engine: DatabaseEngine, detects: boolean, commands: string): Step =>
  stepOf(
    'hold-database',
    [
      ...connecting(engine),
      ...holdEngines[engine],
      scripts.ledger,
      `detect=${Number(detects)} known=${Number(/\b(DATABASE_URL|PERENNIAL_DB_USER)\b/.test(commands))}`,
      `pattern=${quote(scripts.accountPattern)}`,
      `command_accounts=${matchesIn(commands, new RegExp(scripts.accountPattern, 'gi'))}`,
      `command_files=${matchesIn(commands, configurationFile)}`,
      scripts.applicationAccounts,
      scripts.hold,
    ].map(compact),
  );

const sessionsStepOf = (engine: DatabaseEngine): Step => ({
  id: sessionsStep,
  run: [...connecting(engine), endOpenTransactions(engine)].join('\n'),
  timeoutMs: 2 * 60_000,
});

/** `applicationCommands`: the vendor's scripts that run under the hold. The accounts that they use are spared. */
export const holdSteps = (
  { builtIn, detectApplication = true, commands = [] }: WriterSettings,
  engine: DatabaseEngine | undefined,
  applicationCommands: string,
): Step[] => [
  // First, so that a service can finish its writes.
  ...commands.map(({ id, hold, release }) =>
    stepOf(`hold-own-${id}`, [
      `{ declare -p PERENNIAL_SITE PERENNIAL_UPGRADE; printf '%s\\n' ${quote(release)}; } | put "$step.release"`,
      `bash -e -o pipefail -c ${quote(hold)}`,
      `echo; say held command ${id}`,
    ]),
  ),
  ...(builtIn && engine
    ? [builtInStep(engine, detectApplication, applicationCommands), sessionsStepOf(engine)]
    : []),
];
