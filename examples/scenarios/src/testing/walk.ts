/** The way to a release and back as the recipe lays it down, without a workflow. */
import { setTimeout as rest } from 'node:timers/promises';
import { SiteUnavailable } from '@perennial/connectors/upgrade/errors';
import { checkHealth } from '@perennial/connectors/upgrade/health/check';
import { measure } from '@perennial/connectors/upgrade/health/measure';
import type { Order, OrderOutcome } from '@perennial/connectors/upgrade/ports';
import { evaluateInvariant, type Measurement } from '@perennial/domain/delivery/upgrade/health/rules';
import type { Step } from '@perennial/domain/delivery/upgrade/plan/rules';
import type { DemoSite } from './world.ts';

export type Walk = {
  outcome: 'done' | 'rolled-back' | 'blocked';
  /** What stopped it on its way there. */
  gate?: string;
  /** In the order in which they were given: `install/run done`. */
  orders: string[];
};

const waiting = () => ({ signal: AbortSignal.timeout(120_000) });

export const walk = async ({ target, probed, plan }: DemoSite): Promise<Walk> => {
  const { recipe } = plan;
  const orders: string[] = [];
  let givenAt = Date.now();
  let attempt = 1;

  /** As an activity that is tried again: by the same key. */
  const persist = async (order: Order): Promise<OrderOutcome> => {
    for (;;) {
      try {
        return await target.execute(order, waiting());
      } catch (error) {
        if (!(error instanceof SiteUnavailable)) throw error;
        await rest(100);
      }
    }
  };
  const give = async (step: Step, direction: Order['direction']): Promise<boolean> => {
    givenAt += 1;
    const key = `U-1/${probed.id}/${attempt}/${step.id}/${direction}`;
    const { planHash, env } = probed;
    const { result, output } = await persist({ key, step, direction, planHash, givenAt, env });
    orders.push(`${step.id}/${direction} ${result}${result === 'done' ? '' : `: ${output.slice(-300)}`}`);
    return result === 'done';
  };
  const invariants = (): Promise<Measurement[]> =>
    Promise.all(plan.invariants.map((one) => measure(one.probe, probed, waiting())));
  /** What is wrong, if anything. */
  const verify = async (before: readonly Measurement[], version: string): Promise<string | undefined> => {
    const facts = await target.facts(waiting());
    if (facts.version !== version) return `version ${facts.version}`;
    const after = await invariants();
    const results = plan.invariants.map((one, i) =>
      evaluateInvariant(
        one,
        before[i] ?? { evidence: 'not measured' },
        after[i] ?? { evidence: 'not measured' },
      ),
    );
    for (const check of [...plan.checks, ...plan.regression])
      results.push(await checkHealth(check, probed, undefined, waiting()));
    return results.find(({ verdict }) => verdict !== 'passed')?.id;
  };

  const { backup, restoreCheck, drain, snapshot } = recipe;
  if (!drain || !snapshot) throw new Error('the recipe has no maintenance mode or no snapshot');
  for (const step of [backup, restoreCheck])
    if (!(await give(step, 'run'))) return { outcome: 'blocked', gate: step.id, orders };

  const begun: Step[] = [];
  const there = async (before: readonly Measurement[]): Promise<string | undefined> => {
    for (const step of [snapshot, ...recipe.apply, ...recipe.migrate]) {
      if (step !== snapshot) begun.push(step);
      if (!(await give(step, 'run'))) return step.id;
    }
    return verify(before, plan.release.version);
  };
  /** Somebody asks for it again where it was cut off: each time these are other orders. */
  const undo = async (step: Step): Promise<boolean> => {
    for (let left = 3; left > 0; left -= 1) {
      if (await give(step, 'undo')) return true;
      attempt += 1;
    }
    return false;
  };
  const closed = await give(drain, 'run');
  const before = await invariants();
  const gate = closed ? await there(before) : drain.id;
  if (gate === undefined) return { outcome: (await undo(drain)) ? 'done' : 'blocked', orders };
  attempt += 1;
  for (const step of begun.reverse()) if (!(await undo(step))) return { outcome: 'blocked', gate, orders };
  const wrong = begun.length > 0 ? await verify(before, '1.0.0') : undefined;
  if (wrong !== undefined) return { outcome: 'blocked', gate: `${gate}, then ${wrong}`, orders };
  return { outcome: (await undo(drain)) ? 'rolled-back' : 'blocked', gate, orders };
};
