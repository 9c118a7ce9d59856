import { registers } from '@perennial/domain/customers/register/schema';
import type { ChangeContent } from '@perennial/domain/delivery/change/rules';
import { checkKinds } from '@perennial/domain/desk/ticket/rules';
import type { ApprovalState } from '@perennial/domain/platform/approval/rules';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { openStore } from '@perennial/features/open-store';
import type { Store } from '@perennial/features/store';
import { anApproval } from '@perennial/testkit/flow/an-approval';
import { freshDatabase, freshName } from '@perennial/testkit/stack/fresh';
import { afterAll, beforeAll, expect, test } from 'vitest';

const tenant = freshName('tenant');
const staff: Scope = { tenant, actor: systemActor, requestId: 'test' };
const acme: Scope = { ...staff, customer: 'acme' };
const at = Date.parse('2026-01-05T09:00:00+08:00');
const wu = { id: 'wu.tao', name: 'Wu Tao' };
const content: ChangeContent = {
  customer: 'acme',
  kind: 'configuration',
  risk: 'normal',
  title: 'Pick what expires first',
  reason: 'lots expire on the shelf',
  sites: ['acme-shanghai'],
  modules: ['inventory'],
  items: [],
  impact: 'picking lists',
  evidence: [],
  rollbackPlan: 'set the rule back',
};
let store: Store;
beforeAll(async () => {
  store = openStore({ uri: freshDatabase() });
  await store.ensureIndexes();
  const put = (name: 'customers' | 'sites', row: object) =>
    store.registers.put(staff, name, [registers[name].parse(row)] as never, undefined);
  await put('customers', { id: 'acme', name: 'Acme' });
  await put('sites', { id: 'acme-shanghai', name: 'Shanghai', customer: 'acme' });
});
afterAll(() => store.close());

const opened = async (request?: { key: string; bodyHash: string }): Promise<string> => {
  const made = await store.changes.open(staff, {
    content,
    author: { id: 'li.wei', name: 'Li Wei' },
    openedAt: at,
    ...(request ? { request } : {}),
  });
  if (made.kind === 'conflict') throw new Error('the key is taken');
  return made.record.no;
};
const stateOf = async (no: string) => (await store.changes.get(staff, no))?.state;

/** An approval of the change, and what its workflow writes later. */
const approvalOf = async (no: string) => {
  const draft = anApproval({
    tenant,
    customer: 'acme',
    subject: { type: 'change', id: no },
    gate: 'change',
    openedAt: at,
  });
  const asked = await store.approvals.request(staff, draft, {
    workflowIdOf: (of) => `approval/${tenant}/${of}`,
  });
  if (asked.kind !== 'created') throw new Error(`the approval is ${asked.kind}`);
  let { record } = asked;
  return async (state: ApprovalState): Promise<void> => {
    const executor = state === 'executing' ? { executor: wu } : {};
    record = { ...record, state, ...executor, updatedAt: record.updatedAt + 1, rev: record.rev + 1 };
    const flush = { workflowId: record.workflow.id, runId: 'r', record, events: [], deliveries: [] };
    // Twice: an answer may be lost on its way.
    await store.approvals.flush(flush);
    await store.approvals.flush(flush);
  };
};

test('a change follows its approval, is verified, and stands as the last change of its site', async () => {
  const no = await opened();
  const decide = await approvalOf(no);
  expect(await stateOf(no)).toBe('approving');
  await decide('approved');
  await decide('executing');
  expect(await store.changes.get(staff, no)).toMatchObject({ state: 'executing', executor: wu });
  const checks = checkKinds.map((kind) => ({ kind, result: 'pass' as const }));
  await store.changes.step(staff, no, { name: 'verify', checks }, { id: 'v', at: at + 10 });
  await store.changes.step(staff, no, { name: 'close' }, { id: 'c', at: at + 20 });
  const closed = await store.changes.step(staff, no, { name: 'close' }, { id: 'c', at: at + 30 });
  expect(closed).toMatchObject({ state: 'closed', endedAt: at + 20 });
  expect(await store.registers.get(acme, 'changes', no.toLowerCase())).toMatchObject({
    site: 'acme-shanghai',
    module: 'inventory',
    what: content.title,
    by: 'Wu Tao',
    source: no,
  });
  const trail = await store.audit.stream(staff, `change/${no}`, { limit: 20 });
  expect(trail.items.map(({ action }) => action.replace('change.', ''))).toEqual([
    'opened',
    'ask',
    'grant',
    'execute',
    'verify',
    'close',
  ]);
  expect(await store.audit.verify(tenant, `change/${no}`)).toEqual({ events: 6 });
});

test("a site's history says in the customer's language that a change was rolled back", async () => {
  const no = await opened();
  const decide = await approvalOf(no);
  await decide('approved');
  await decide('executing');
  const rollback = { name: 'rollback', result: 'equal', reason: 'slower' } as const;
  await store.changes.step(staff, no, rollback, { id: 'r', at: at + 10 });
  expect((await store.registers.get(acme, 'changes', no.toLowerCase()))?.what).toBe(
    `${content.title} · 已回退`,
  );
});

test('a step that is not possible is refused with those that are, and changes nothing', async () => {
  const no = await opened();
  await expect(store.changes.step(staff, no, { name: 'close' }, { id: 'c', at })).rejects.toMatchObject({
    code: 'change.refused',
    details: { errors: [{ code: 'state' }], allowed: ['ask', 'withdraw'] },
  });
  expect(await store.changes.get(staff, no)).toMatchObject({ state: 'open', rev: 1 });
});

test('the same key opens one change, and another body under it is a conflict', async () => {
  const request = { key: 'k', bodyHash: 'a' };
  expect(await opened(request)).toBe(await opened(request));
  await expect(opened({ key: 'k', bodyHash: 'b' })).rejects.toThrow('taken');
});

test('another customer and another vendor find nothing', async () => {
  const no = await opened();
  for (const scope of [
    { ...staff, customer: 'bohai' },
    { ...staff, tenant: freshName('other') },
  ]) {
    expect(await store.changes.get(scope, no)).toBeUndefined();
    expect(await store.changes.step(scope, no, { name: 'withdraw' }, { id: 'w', at })).toBeUndefined();
    expect((await store.changes.list(scope, { limit: 9 })).items).toEqual([]);
  }
  expect((await store.changes.list(acme, { limit: 1 })).items.map((one) => one.no)).toEqual([no]);
});
