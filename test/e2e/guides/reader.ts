/** Somebody who pastes the guides' commands into bash, against an empty installation. */
import { execFile } from 'node:child_process';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { nextCode } from '@perennial/devstack/demo/login';
import { environment } from '@perennial/devstack/env';
import { systemActor } from '@perennial/domain/scope/rules';
import { contextOf, withClient } from '@perennial/store/core/bulk-client';
import { holdRun } from '@perennial/store/platform/flow/restore-hold';
import { cliPath } from '@perennial/testkit/programs';
import { startStack } from '@perennial/testkit/stack/start';
import { expect, onTestFinished } from 'vitest';
import { checkedStopMs, stopChecked } from '../stop-checked.ts';
import { inboxOf, linkIn } from '../vendor/inbox.ts';
import { enrolInvited, password } from '../vendor/team.ts';
import { commandsOf } from './commands.ts';

export const openReader = async (journey, serviceEnv = {}) => {
  const cwd = await mkdtemp(join(tmpdir(), 'perennial-guides-'));
  onTestFinished(() => rm(cwd, { recursive: true, force: true }));
  const stack = await startStack({ services: true, disposable: true, serviceEnv });
  onTestFinished(() => stopChecked(stack), checkedStopMs);
  const left = commandsOf(journey);
  const accounts = {};

  /** Each person has a terminal, which keeps their session. */
  const terminalOf = (person) => {
    const shell = async (script, input) => {
      const preamble = 'set -eo pipefail; node=$1 cli=$2; perennial() { "$node" "$cli" "$@"; }';
      const running = promisify(execFile)(
        'bash',
        ['--norc', '-c', `${preamble}\n${script}`, 'bash', process.execPath, cliPath],
        {
          cwd,
          env: {
            PATH: environment.PATH,
            LANG: 'C.UTF-8',
            XDG_CONFIG_HOME: join(cwd, `config-${person}`),
            PERENNIAL_DATA: stack.dir,
          },
        },
      );
      running.child.stdin.end(input);
      const { stdout, stderr } = await running.catch((error) => {
        throw new Error(`${script}\n${error.stdout}${error.stderr}`, { cause: error });
      });
      return stdout + stderr;
    };
    const credentials = async () => `${password}\n${await nextCode(accounts[person])}\n`;
    const json = async (command) => JSON.parse(await shell(`perennial ${command} --json 2>/dev/null`));
    const eventually = (command) => expect.poll(() => json(command), { timeout: 300_000, interval: 2_000 });
    return {
      shell,
      credentials,
      json,
      eventually,
      /**
       * Runs the page's first command with `words` that has not run yet.
       * `own` has the reader's values for the guide's placeholders.
       */
      follow: (page, words, { own = {}, input } = {}) => {
        const index = left.findIndex((command) => command.page === page && command.line.includes(words));
        expect(index, `${page} has a command with "${words}"`).not.toBe(-1);
        let [{ line }] = left.splice(index, 1);
        for (const [placeholder, value] of Object.entries(own)) line = line.replace(placeholder, value);
        return shell(line, input);
      },
      accept: async (email, invitation) => {
        accounts[person] = await enrolInvited(stack, email, invitation, { acknowledged: true });
      },
      signIn: async () => shell(`perennial login --email ${accounts[person].email}`, await credentials()),
      sign: async (no) => {
        await eventually(`approvals show ${no}`).toMatchObject({ state: 'pending' });
        return shell(`perennial approve ${no}`, await credentials());
      },
    };
  };

  const acceptMailed = async (person, email) => {
    const terminal = terminalOf(person);
    await terminal.accept(email, linkIn(await inboxOf(stack, email).next('/accept#'), '/accept#'));
    return terminal;
  };

  const admin = terminalOf('admin');
  return {
    acceptMailed,
    cwd,
    stack,
    admin,
    write: (name, text) => writeFile(join(cwd, name), text),
    /** Accepts the invitation in the output of `perennial init`. */
    found: (output, email = 'zhang.min@huaxin.example') =>
      admin.accept(email, /invitation: (\S+)/.exec(output)[1]),
    /** The administrator adds somebody, who then signs in. */
    hire: async (id, role, addOptions = '') => {
      const email = `${id}@${addOptions ? 'customer' : 'huaxin'}.example`;
      await admin.shell(`perennial user add ${id} --name ${id} --email ${email} ${addOptions}
        perennial user invite ${id} --reason joins
        perennial user training ${id} --expires +365d
        perennial user grant ${id} --role ${role} --expires +90d --reason joins`);
      const terminal = await acceptMailed(id, email);
      await terminal.signIn();
      return terminal;
    },
    /** Pauses an open run, as a restore does. */
    hold: (tenant, kind, no) =>
      withClient(stack.ready.mongodb, (db) => {
        const scope = { tenant, actor: systemActor, requestId: 'restore' };
        return holdRun(contextOf(db), scope, { kind, no, hold: { backupAt: Date.now() } });
      }),
    expectAllFollowed: () => expect(left).toEqual([]),
  };
};
