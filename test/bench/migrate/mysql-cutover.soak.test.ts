/** The worker is killed at each step of a cutover into MySQL and of its rollback. */
import { setTimeout as sleep } from 'node:timers/promises';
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
])('no acknowledged write is lost or doubled on %s', { timeout: 1_200_000 }, async (_, startTarget) => {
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
    return (await Promise.all([ended, killing()]))[0];
  };
  const settings = { MIGRATION_HEARTBEAT_MS: '5000' };
  const { live, back } = await cutOverAndBack(
    { rows: 2_000, startTarget, settings, around },
    () => undefined,
  );
  expect([live.cutover.attempt, back.outcome]).toEqual([1, 'rolled-back']);
  expect(new Set(killed.values())).toEqual(new Set(steps));
});
