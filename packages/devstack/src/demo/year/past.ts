/**
 * Writes the dated history of a demo's contract year straight to the store. No route and no workflow can do this: they
 * take the time from the server.
 */

import { AsyncLocalStorage } from 'node:async_hooks';
import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import type { Contract } from '@perennial/domain/contracts/contract/rules';
import { pendingApproval } from '@perennial/domain/platform/approval/pending';
import type { ApprovalRecord, Signed } from '@perennial/domain/platform/approval/rules';
import { demoTenant } from '@perennial/domain/platform/demo/rules';
import type { Person } from '@perennial/domain/platform/signature/rules';
import { type Role, type Scope, systemActor } from '@perennial/domain/scope/rules';
import { openStore } from '@perennial/features/open-store';
import type { Store } from '@perennial/features/store';
import { startOf } from '@perennial/store/contracts/contract/effective';
import type { ApprovalDraft } from '@perennial/store/platform/approval/port';
import { approvalWorkflowId } from '@perennial/temporal/ids';

export { demoTenant };

export type Past = {
  /** Its clock is `now`. */
  store: Store;
  /** The vendor's. Every audit event of the history has its request id, `demo-history`. */
  scope: Scope;
  contract: Contract;
  /** The history ends here. */
  until: number;
  /** Inside `on`, that day's time; otherwise `until`. */
  now(): number;
  /** Runs `work` at this time. */
  at<T>(time: number, work: () => Promise<T>): Promise<T>;
  /** Runs `work` at 10:00 on a day of the contract, counted from 0. Skips it if that day is not over by `until`. */
  on<T>(day: number, work: (at: number) => Promise<T>): Promise<T | undefined>;
  /**
   * Stores an approval as approved at `now()`, by the demo's holder of each seat. Its signatures say that they are demo
   * history, and have no manifest, so they never verify as real ones.
   */
  sign(draft: Omit<ApprovalDraft, 'openedAt'>): Promise<ApprovalRecord>;
};

export type YearSeed = (past: Past) => Promise<void>;

const signers: Partial<Record<Role, Person>> = {
  'agent': { id: 'li-wei', name: '李伟' },
  'lead': { id: 'chen-jie', name: '陈杰' },
  'engineer': { id: 'wu-tao', name: '吴涛' },
  'qa': { id: 'sun-qian', name: '孙倩' },
  'project-manager': { id: 'he-jing', name: '何静' },
  'customer-owner': { id: 'ma-li', name: '马丽' },
};

const mark = 'demo-history';

const approved = (draft: ApprovalDraft): ApprovalRecord => {
  const { tenant, subject, gate, policy, record, openedAt: at } = draft;
  const no = `${subject.id}.${gate}.${record.version}`;
  const workflow = { id: approvalWorkflowId(tenant, no) };
  const signatures = policy.seats.map(({ role }): Signed => {
    const by = signers[role];
    if (!by) throw new Error(`The demo has nobody who signs as ${role}`);
    return {
      id: `${mark}-${no}-${role}`,
      role,
      at,
      meaning: policy.meaning,
      purpose: 'approve',
      verdict: 'approve',
      authentication: 'password+totp',
      by: { ...by, name: `${by.name}（演示 demo）` },
      reason: '演示历史，并非真实签名。Demo history, not a real signature.',
    };
  });
  return {
    ...pendingApproval({ ...draft, no, attempt: record.version, seq: 1, workflow }),
    signatures,
    missing: [],
    approvedAt: at,
    rev: 1,
    // It has no workflow, so it must be in a final state.
    state: policy.validForMs === undefined ? 'approved' : 'executing',
  };
};

/** It can reach the demo's vendor only. */
export const withPast = async <T>(
  { uri, contract: id, until }: { uri: string; contract: string; until: number },
  use: (past: Past) => Promise<T>,
): Promise<T> => {
  const clock = new AsyncLocalStorage<number>();
  const now = (): number => clock.getStore() ?? until;
  const store = openStore({ uri, now });
  const scope: Scope = { tenant: demoTenant, actor: systemActor, requestId: mark };
  try {
    const contract = await store.contracts.get(scope, id);
    if (!contract) throw new Error(`The demo has no contract ${id}`);
    return await use({
      store,
      scope,
      contract,
      until,
      now,
      at: (time, work) => clock.run(time, work),
      async on(day, work) {
        const midnight = startOf(contract) + day * dayMs;
        const at = midnight + 10 * 3_600_000;
        return midnight + dayMs > until ? undefined : clock.run(at, work, at);
      },
      async sign(draft) {
        if (draft.tenant !== demoTenant) throw new Error(`Vendor ${draft.tenant} cannot have demo history`);
        const record = approved({ ...draft, openedAt: now() });
        const actor = { id: systemActor.id, kind: systemActor.kind };
        await store.approvals.flush({
          workflowId: record.workflow.id,
          runId: mark,
          record,
          deliveries: [],
          events: [{ seq: 1, kind: 'approved', at: now(), actor, data: { demo: true }, requestId: mark }],
        });
        return record;
      },
    });
  } finally {
    await store.close();
  }
};
