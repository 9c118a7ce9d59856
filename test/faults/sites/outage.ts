/** Kills a site's agent during a step, and follows the site to its end as its engineer would. */
import { mkdirSync, readFileSync, rmSync, watch, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { vi } from 'vitest';

/** Call this before the upgrade starts. The agent returns at once, or after the step's timeout if the outage `outlastsStep`. */
export const planOutage = (world, { folder, drawn: { id, outage } }, closing) => {
  const journal = join(folder, '.perennial');
  const gate = join(folder, `${outage.step}.wait`);
  // A plan starts the application by undoing its stop.
  const order = outage.step === 'start' ? { step: 'stop', direction: 'undo' } : outage;
  let agentState = 'untouched';
  const restart = () => {
    agentState = 'restarted';
    world.agents[id] = world.startAgent(id);
  };
  mkdirSync(journal, { recursive: true, mode: 0o700 });
  writeFileSync(gate, '');
  const watcher = watch(journal, (_, file) => {
    if (agentState !== 'untouched' || !file.endsWith('.begun')) return;
    const [step, direction] = readFileSync(join(journal, file), 'utf8').split(/[ /]/).slice(3);
    if (!step.startsWith(order.step) || direction !== order.direction) return;
    agentState = 'killed';
    world.agents[id].once('exit', () => {
      rmSync(gate);
      if (!outage.outlastsStep) restart();
    });
    world.agents[id].kill('SIGKILL');
  });
  closing.push(
    () => watcher.close(),
    () => world.agents[id].kill(),
  );

  /** Returns the site once it has ended, or is blocked although its agent runs. */
  return async (upgrade) => {
    for (let retriedAt = -1; ; await wait(3_000)) {
      // On a busy machine, intake may close an idle connection just as it is used again.
      const site = await vi.waitFor(() => upgrade.site(id), { timeout: 120_000, interval: 1_000 });
      const isBlocked = site.state === 'blocked' && site.seq > retriedAt;
      if (isBlocked && agentState === 'killed') {
        const restartedAt = Date.now();
        restart();
        retriedAt = site.seq;
        const isBack = async () =>
          (await world.call('GET', '/v1/agents')).items.some(
            (one) => one.id === id && Date.parse(one.seenAt) > restartedAt,
          );
        await vi.waitUntil(isBack, { timeout: 300_000, interval: 2_000 });
        await world.call('POST', `/v1/upgrades/${upgrade.no}/sites/${id}/retry`, {});
      } else if (isBlocked || site.outcome) return { ...site, wasKilled: agentState !== 'untouched' };
    }
  };
};
