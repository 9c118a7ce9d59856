/** A cutover into MySQL and its rollback, through the whole product and under a steady writer. */
import { setTimeout as sleep } from 'node:timers/promises';
import { textRows } from '@perennial/connectors/database/mysql/session';
import { startMariadb } from '@perennial/connectors/testing/mariadb';
import { startMysql, startOtherMysql } from '@perennial/connectors/testing/mysql';
import { expect, test } from 'vitest';
import { cutOverAndBack } from './mysql-cutover.ts';

const steps = `freeze barrier lastDelta verifyTouched verifyInvariants setSequences startReverse flip smoke
  applyReverse checkReverse freezeTarget verifyReverse unflip unfreeze stopReverse`.split(/\s+/);

test.each([
  ['MariaDB', startMariadb],
  ['MySQL 8.4', () => startMysql(['--log-bin-trust-function-creators'])],
  ['MySQL 5.7', () => startOtherMysql('oldestMysql')],
])(
  'with the worker killed at each step, no write is lost or doubled on %s',
  { timeout: 1_200_000 },
  async (_, startTarget) => {
    const killed = new Map<string, string>();
    const around = async (work, product, run) => {
      let isOver = false;
      const killing = async () => {
        for (; !isOver; await sleep(5))
          for (const { id, name, pid } of await product.runningSteps(run)) {
            const isRound = name === 'applyReverse' && run.phase !== 'hypercare';
            if (!steps.includes(name) || isRound || killed.has(id) || !product.workerPids().includes(pid))
              continue;
            killed.set(id, name);
            process.kill(pid, 'SIGKILL');
            while (!isOver && product.workerPids().includes(pid)) await sleep(20);
          }
      };
      const ended = work().finally(() => {
        isOver = true;
      });
      const [after] = await Promise.all([ended, killing()]);
      if (after.outcome)
        expect(await product.prove(run.no, false).catch((error) => error.stdout)).toContain(
          'in service again',
        );
      return after;
    };
    const settings = { MIGRATION_HEARTBEAT_MS: '5000' };
    const { live, back } = await cutOverAndBack(
      { rows: 2_000, startTarget, settings, around },
      () => undefined,
    );
    expect([live.cutover.attempt, back.outcome]).toEqual([1, 'rolled-back']);
    expect(new Set(killed.values())).toEqual(new Set(steps));
  },
);

test('through the site agent, a rollback waits until unmigrated entries are accepted, and its proof names them', {
  timeout: 600_000,
}, async () => {
  const around = async (work, product, run, newErp) => {
    if (run.phase !== 'hypercare') return work();
    await textRows(newErp, 'UPDATE material SET tenant = 2 WHERE id <= 20');
    // Their names sort first, and are longer than an ordinary finding may be.
    for (let i = 0; i < 10; i += 1)
      await textRows(newErp, `CREATE TABLE ${'a'.repeat(40)}_${i} AS SELECT 1 AS n`);
    await expect(work()).rejects.toThrow('material.tenant');
    expect(await textRows(newErp, 'SELECT side FROM perennial_alias')).toEqual([['target']]);
    await product.acceptRisk(run.no, 'L0.back.unmigrated');
    const back = await work();
    const proof = await product.prove(run.no, false).catch((error) => error.stdout);
    expect(proof).toMatch(/INCONCLUSIVE/);
    expect(proof).toContain('material.tenant');
    return back;
  };
  const options = { rows: 2_000, startTarget: startMariadb, viaAgent: true, around };
  const { back } = await cutOverAndBack(options, () => undefined);
  expect(back.outcome).toBe('rolled-back');
});
