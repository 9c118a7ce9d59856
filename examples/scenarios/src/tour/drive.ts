/** Does the staff's part in a run. Each step follows from the run's state, so it resumes after a restart. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Tour } from '@perennial/domain/platform/demo/rules';
import { demoPlan } from '@perennial/legacy-erp/demo/plan';
import { z } from 'zod';
import type { DemoApi } from './api.ts';
import type { Variant } from './plans.ts';

const runShape = z.object({
  state: z.string(),
  phase: z.string(),
  outcome: z.string().optional(),
  approvals: z.array(z.object({ no: z.string(), gate: z.string(), state: z.string() })),
  blockers: z.array(z.object({ reason: z.string() })),
  links: z.object({ temporal: z.string().optional() }),
});
type Run = z.output<typeof runShape>;

/** `offer` gets the tour's stops once the run is ready for the visitor. */
export type Driver = (
  api: DemoApi,
  no: string,
  variant: Variant,
  offer: (stops: Tour) => void,
) => Promise<void>;

/** Starts the run, and calls `step` until that returns true or the run has ended. */
const follow = async (
  { engineer }: DemoApi,
  path: string,
  step: (run: Run) => Promise<boolean>,
): Promise<Run> => {
  for (;;) {
    const run = await engineer('GET', path, runShape);
    if (run.outcome !== undefined) return run;
    if (run.state === 'blocked')
      throw new Error(`it is blocked: ${run.blockers.map(({ reason }) => reason).join('; ')}`);
    if (run.state === 'ready') await engineer('POST', `${path}/start`, z.unknown(), {});
    if (await step(run)) return run;
    await sleep(2_000);
  }
};

const pending = ({ approvals }: Run) => approvals.find(({ state }) => state === 'pending');

export const driveMigration: Driver = async (api, no, variant, offer) => {
  const path = `/v1/migrations/${no}`;
  const { checklist } = await demoPlan('postgres');
  const sent = new Set<string>();
  // The lead neither wrote nor signed the plan.
  const commandOnce = async (name: string, body: object): Promise<void> => {
    if (!sent.has(name)) await api.lead('POST', `${path}/${name}`, z.unknown(), body);
    sent.add(name);
  };
  let offered: string | undefined;
  await follow(api, path, async (run) => {
    const approval = pending(run);
    if (approval && approval.no !== offered) {
      const isVisitors = variant === 'waiting' && approval.gate === 'go-no-go';
      await api.sign(approval.no, isVisitors ? ['qa'] : ['qa', 'customer-owner']);
      if (isVisitors) {
        offered = approval.no;
        offer({ cutover: { url: `/approvals/${approval.no}` } });
      }
    }
    const isGo = run.approvals.some(({ gate, state }) => gate === 'go-no-go' && state === 'approved');
    if (run.phase === 'go-no-go' && isGo) await commandOnce('cutover', { checklist });
    if (run.phase !== 'hypercare') return false;
    // The visitor may still try the rollback.
    if (variant === 'waiting') return true;
    await commandOnce('finish-hypercare', {});
    return false;
  });
  offer({ cutover: { url: `/migrations/${no}` } });
};

export const driveUpgrade: Driver = async (api, no, variant, offer) => {
  const { links } = await follow(api, `/v1/upgrades/${no}`, async (run) => {
    const approval = pending(run);
    if (approval) await api.sign(approval.no, variant === 'waiting' ? ['qa'] : ['qa', 'lead']);
    return variant === 'waiting' && run.approvals.length > 0;
  });
  offer({
    rollback: { url: `/upgrades/${no}` },
    temporal: links.temporal ? { url: links.temporal } : { problem: 'TEMPORAL_UI_URL is not set' },
  });
};
