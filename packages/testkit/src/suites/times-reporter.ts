/** Records each test file's set-up time, test time and idle CPU. */
import { cpus } from 'node:os';
import { relative } from 'node:path';
import type { Reporter, TestModule, Vitest } from 'vitest/node';
import { addTimes, type Times } from './times.ts';

type Reading = { at: number; idleMs: number };

const readClocks = (): Reading => ({
  at: Date.now(),
  idleMs: cpus().reduce((sum, { times }) => sum + times.idle, 0) / cpus().length,
});

export default class TimesReporter implements Reporter {
  readonly #started = new Map<string, Reading>();
  readonly #times: Times = {};
  #root = '';
  #isWhole = false;

  onInit({ config }: Vitest): void {
    this.#root = config.root;
    this.#isWhole = config.testNamePattern === undefined && config.mode !== 'soak';
  }

  onTestModuleQueued({ moduleId }: TestModule): void {
    this.#started.set(moduleId, readClocks());
  }

  onTestModuleEnd(module: TestModule): void {
    const start = this.#started.get(module.moduleId);
    if (!start || module.state() !== 'passed') return;
    const end = readClocks();
    const totalMs = Math.max(1, end.at - start.at);
    const testMs = Math.round(module.diagnostic().duration);
    this.#times[relative(this.#root, module.moduleId)] = {
      setUpMs: Math.max(0, totalMs - testMs),
      testMs,
      idleCpuPct: Math.min(100, Math.round((100 * (end.idleMs - start.idleMs)) / totalMs)),
    };
  }

  onTestRunEnd(): void {
    if (this.#isWhole) addTimes(this.#root, this.#times);
  }
}
