/**
 * What every target promises to an upgrade; each adapter runs this suite against a real site, a folder of this machine.
 *
 * A step is begun once under its key, whoever dies. Where its end was not seen, its check decides; where that cannot tell,
 * nobody pretends to know.
 */
import { execFile } from 'node:child_process';
import { readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { OrderRefused } from '@perennial/connectors/upgrade/errors';
import type { Order, UpgradeTarget } from '@perennial/connectors/upgrade/ports';
import { planHash } from '@perennial/domain/delivery/upgrade/plan/hash';
import type { Step, UpgradePlan } from '@perennial/domain/delivery/upgrade/plan/rules';
import { describe, expect, type TestContext, test, vi } from 'vitest';
import { type ContractStep, contractPlan, mostMs, questions, steps } from './contract-plan.ts';

export type SiteUnderTest = {
  /** As another worker opens it. */
  open: () => Promise<UpgradeTarget>;
  /** Where its scripts run. */
  folder: string;
  close: () => Promise<void>;
};

export type TargetContract = {
  name: string;
  /** A new site whose scripts see `SITE_SECRET`, and which carries out what stands in this plan. */
  site: (site: { plan: UpgradePlan; secret: string; facts: string }) => Promise<SiteUnderTest>;
  /** Makes of each script what the site runs to have it done somewhere else, which takes `ms` longer at most. */
  through?: { wrap: (script: string) => string; ms: number };
  skip?: boolean;
};

const givenAt = 1_767_600_000_000;
const secret = `pass'word "${'x'.repeat(40)}" 密码`;
const facts = 'echo version=1.0.0; echo backup=2026-01-05T02:00:00+08:00';
const run = promisify(execFile);
const patience = { timeout: 30_000, interval: 20 };

const keyOf = (id: ContractStep): string => `U-1001/acme-shanghai/1/${id}/run`;

/** Processes that live; one that is dead stays in the list until its parent has noticed. */
const processes = async (): Promise<{ pid: number; args: string }[]> => {
  const { stdout } = await run('ps', ['-A', '-o', 'pid=,state=,args=']);
  return stdout
    .split('\n')
    .map((line) => line.trim().split(/\s+/))
    .flatMap(([pid, state = 'Z', ...args]) =>
      state.startsWith('Z') ? [] : { pid: Number(pid), args: args.join(' ') },
    );
};

let tries = 0;

/** Registers the suite with vitest. */
export const targetContract = ({
  name,
  site,
  skip = false,
  through = { wrap: (script) => script, ms: 0 },
}: TargetContract): void => {
  const { wrap, ms } = through;
  const stepOf = (id: ContractStep): Step => {
    const { run: does, undo, check, timeoutMs, ...step }: Step = steps[id];
    return {
      ...step,
      run: wrap(does),
      timeoutMs: timeoutMs + ms,
      ...(undo === undefined ? {} : { undo: wrap(undo) }),
      ...(check === undefined ? {} : { check: wrap(check) }),
    };
  };
  const world = async ({ onTestFinished }: Pick<TestContext, 'onTestFinished'>) => {
    const opened = await site({ plan: contractPlan, secret, facts });
    const targets: UpgradeTarget[] = [];
    onTestFinished(async () => {
      await Promise.all(targets.map((one) => one.close()));
      await opened.close();
    });
    const worker = async (): Promise<UpgradeTarget> => {
      const one = await opened.open();
      targets.push(one);
      return one;
    };
    const own = await worker();
    tries += 1;
    const attempt = `${process.pid}${tries}`;
    const env = { PERENNIAL_SITE: 'acme-shanghai', PERENNIAL_TRY: attempt };
    const shared = { env, planHash: planHash(contractPlan) };
    const orderOf = (id: ContractStep, over: Partial<Order> = {}): Order => ({
      key: keyOf(id),
      step: stepOf(id),
      direction: 'run',
      givenAt,
      ...shared,
      ...over,
    });
    const inFolder = (file: string): string => join(opened.folder, file);
    const runs = async (): Promise<number> =>
      (await readFile(inFolder('runs'), 'utf8').catch(() => '')).split('\n').length - 1;
    /** Who watches over the step that was begun last, and the step itself. */
    const atWork = async (): Promise<{ supervisor: number; step: number }> => {
      const journal = inFolder('.perennial');
      const entries = (await readdir(journal)).filter((file) => file.endsWith('.begun')).sort();
      const [, , , supervisor, step] = (await readFile(join(journal, entries.at(-1) ?? ''), 'utf8')).split(
        ' ',
      );
      return { supervisor: Number.parseInt(supervisor ?? '', 10), step: Number.parseInt(step ?? '', 10) };
    };
    const signal = AbortSignal.timeout(60_000);
    return {
      orderOf,
      worker,
      runs,
      atWork,
      go: () => writeFile(inFolder('go'), ''),
      begun: () => vi.waitFor(async () => expect(await runs()).toBe(1), patience),
      execute: (id: ContractStep, over: Partial<Order> = {}) => own.execute(orderOf(id, over), { signal }),
      ask: (id: keyof typeof questions) =>
        own.ask({ script: wrap(questions[id]), timeoutMs: mostMs(id) + ms, ...shared }, { signal }),
      /** Its scripts sleep for as many seconds as nobody else. */
      sleepers: async (seconds: number) =>
        (await processes())
          .filter(({ args }) => args === `sleep ${seconds}.${attempt}`)
          .map(({ pid }) => pid),
      facts: () => own.facts({ signal }),
      folder: opened.folder,
    };
  };
  type World = Awaited<ReturnType<typeof world>>;

  describe(`the contract of targets: ${name}`, { skip, concurrent: true }, () => {
    test('a step runs once, and its answer stays', async (context) => {
      const { execute, runs } = await world(context);
      const first = await execute('install');
      expect(first).toMatchObject({ result: 'done', exitCode: 0, repeated: false });
      expect(first.output).toBe("1.1.0 '库存' $HOME\n");
      expect(await execute('install')).toEqual({ ...first, repeated: true });
      expect(await runs()).toBe(1);
    });

    test('one that fails has failed for good, and says why', async (context) => {
      const { execute, runs } = await world(context);
      const first = await execute('broken');
      expect(first).toMatchObject({ result: 'failed', exitCode: 3, output: 'no space left\n' });
      expect(await execute('broken')).toEqual({ ...first, repeated: true });
      expect(await runs()).toBe(1);
    });

    test('its undo is an order of its own', async (context) => {
      const { execute, folder } = await world(context);
      await execute('install');
      const undo = { key: 'U-1001/acme-shanghai/1/install/undo', direction: 'undo' } as const;
      expect(await execute('install', undo)).toMatchObject({ result: 'done', repeated: false });
      expect(await readFile(join(folder, 'runs'), 'utf8')).toBe('acme-shanghai\nundone\n');
      await expect(execute('broken', { ...undo, key: 'x' })).rejects.toThrow(OrderRefused);
    });

    test('many who ask at once get one run and the same answer', async (context) => {
      const { execute, runs, go, begun } = await world(context);
      const asked = Array.from({ length: 6 }, () => execute('held'));
      await begun();
      await go();
      const answers = await Promise.all(asked);
      expect(new Set(answers.map(({ result, output }) => `${result} ${output}`))).toEqual(
        new Set(['done went on\n']),
      );
      expect(answers.filter(({ repeated }) => !repeated)).toHaveLength(1);
      expect(await runs()).toBe(1);
    });

    /** Begins a step, and the worker that asked for it is gone. */
    const abandon = async ({ worker, orderOf, begun, atWork }: World, id: ContractStep) => {
      const leaving = new AbortController();
      const asked = (await worker()).execute(orderOf(id), { signal: leaving.signal });
      await begun();
      leaving.abort(new Error('the worker goes'));
      await expect(asked).rejects.toThrow('the worker goes');
      return atWork();
    };

    test('whoever asked may go: the step goes on, and who asks again waits for its end', async (context) => {
      const site = await world(context);
      await abandon(site, 'held');
      const again = site.execute('held');
      await site.go();
      expect(await again).toMatchObject({ result: 'done', output: 'went on\n', repeated: true });
      expect(await site.runs()).toBe(1);
    });

    test.for<[string, ContractStep, boolean, string]>([
      ['there is no check', 'held', true, 'unknown'],
      ['its check says that the effect is there', 'checked', true, 'done'],
      ['its check says that it is not', 'checked', false, 'failed'],
      ['its check cannot tell', 'unclear', true, 'unknown'],
    ])('cut off with nobody to see its end, where %s', async ([, id, there, result], context) => {
      const site = await world(context);
      const { supervisor, step } = await abandon(site, id);
      process.kill(supervisor, 'SIGKILL');
      if (there) await site.go();
      expect(await site.execute(id)).toMatchObject({ result, repeated: true });
      expect((await processes()).map(({ pid }) => pid)).not.toContain(step);
      expect(await site.execute(id)).toMatchObject({ result, repeated: true });
      expect(await site.runs()).toBe(1);
    });

    test('what was decided once is not decided anew', async (context) => {
      const site = await world(context);
      process.kill((await abandon(site, 'checked')).supervisor, 'SIGKILL');
      expect(await site.execute('checked')).toMatchObject({ result: 'failed' });
      await site.go();
      expect(await site.execute('checked')).toMatchObject({ result: 'failed' });
    });

    test('a step that is killed has failed, and nothing of it runs on', async (context) => {
      const site = await world(context);
      const asked = site.execute('parted');
      await site.begun();
      process.kill((await site.atWork()).step, 'SIGKILL');
      expect(await asked).toMatchObject({ result: 'failed', exitCode: 137 });
      expect(await site.sleepers(301)).toEqual([]);
    });

    test('one that takes too long is ended with everything it began', async (context) => {
      const { execute, sleepers } = await world(context);
      expect(await execute('endless')).toMatchObject({ result: 'failed', exitCode: 124 });
      for (const seconds of [302, 303, 304, 305]) expect(await sleepers(seconds)).toEqual([]);
    });

    test('what it leaves in the background stays', async (context) => {
      const { execute, sleepers } = await world(context);
      expect(await execute('background')).toMatchObject({ result: 'done' });
      // The step can end before its forked shell has become `sleep`.
      await vi.waitUntil(async () => (await sleepers(306)).length > 0, patience);
      const left = await sleepers(306);
      for (const pid of left) process.kill(pid, 'SIGKILL');
      expect(left).toHaveLength(1);
    });

    test('one order at a time: the next waits for the one before it', async (context) => {
      const site = await world(context);
      await abandon(site, 'held');
      const next = site.execute('install', { givenAt: givenAt + 1 });
      await expect(site.runs()).resolves.toBe(1);
      await site.go();
      expect(await next).toMatchObject({ result: 'done', repeated: false });
      expect(await site.runs()).toBe(2);
    });

    test('an order that comes late does nothing; of an earlier one the answer is still there', async (context) => {
      const { execute, runs } = await world(context);
      await execute('broken');
      await execute('install', { givenAt: givenAt + 1 });
      await expect(execute('gossip')).rejects.toThrow(OrderRefused);
      expect(await execute('broken')).toMatchObject({ result: 'failed', repeated: true });
      expect(await runs()).toBe(2);
    });

    test('a key stands for one step', async (context) => {
      const { execute, runs } = await world(context);
      await execute('install');
      await expect(execute('broken', { key: keyOf('install') })).rejects.toThrow(OrderRefused);
      expect(await runs()).toBe(1);
    });

    test('a long output keeps its start and its end, and no secret', async (context) => {
      const { execute } = await world(context);
      const { output } = await execute('wordy');
      expect(output.length).toBeLessThan(301_000);
      expect(output).toMatch(/\nline 2\n.*\nperennial: \d+ bytes omitted; see /s);
      expect(output).toMatch(/line 199999\n\*\*\*\nend\n$/);
      expect((await execute('gossip', { givenAt: givenAt + 1 })).output).toBe('it is ***, in short ***\n');
    });

    test('a question is answered, and leaves nothing behind', async (context) => {
      const { ask, execute, sleepers } = await world(context);
      expect(await ask('count')).toEqual({ exitCode: 0, output: '0\n' });
      await execute('install');
      expect(await ask('count')).toEqual({ exitCode: 0, output: '1\n' });
      expect(await ask('wrong')).toEqual({ exitCode: 4, output: 'so far\nwhy\n' });
      expect((await ask('gossip')).output).toBe('***\n');
      expect((await ask('slow')).exitCode).toBe(124);
      for (const seconds of [307, 308]) expect(await sleepers(seconds)).toEqual([]);
    });

    test('a question may be asked while a step is at work', async (context) => {
      const site = await world(context);
      await abandon(site, 'held');
      expect(await site.ask('count')).toEqual({ exitCode: 0, output: '1\n' });
      await site.go();
      expect(await site.execute('held')).toMatchObject({ result: 'done' });
    });

    test('the site tells its version, its newest backup and its free space', async (context) => {
      const said = await (await world(context)).facts();
      expect(said).toMatchObject({ version: '1.0.0', backupAt: Date.parse('2026-01-05T02:00:00+08:00') });
      expect(said.freeBytes).toBeGreaterThan(0);
    });
  });
};
