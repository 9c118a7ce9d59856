/** What a plan's `approvals.waive` demands, by the public API: who asks, who signs, and that nothing happens before. */
import type { Plan } from '@perennial/domain/delivery/migration/plan/rules';
import { aPlan } from '@perennial/testkit/flow/a-migration';
import { freshName } from '@perennial/testkit/stack/fresh';
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { type MigrationDouble, migrationDouble } from '../../../testing/migrations.ts';
import { type Name, openSigners, type Signers } from '../../../testing/signers.ts';

let s: Signers;
let flow: MigrationDouble;
beforeAll(async () => {
  s = await openSigners((store, now) => {
    flow = migrationDouble(store, now);
    return { migrations: flow.deps };
  });
});
afterAll(() => s.close());

const rows = [1, 2].map((ordinal) => ({ table: 'items', chunk: 3, ordinal }));
beforeEach(() =>
  flow.answers({
    'waive-held': { ok: { rows: rows.map((row) => ({ ...row, kind: 'waived' as const })) } },
  }),
);

const started = async (approvals: Partial<Plan['approvals']> = {}): Promise<string> => {
  const plan = aPlan({ name: freshName('plan') });
  const given = { ...plan, approvals: { ...plan.approvals, ...approvals } };
  const { json } = await s.say('ann', 'POST', '/v1/migrations', { plan: given });
  await s.say('ann', 'POST', `/v1/migrations/${json.no}/start`, {});
  return json.no;
};
const waive = (no: string, over: object = {}, by: Name = 'lei') => {
  const body = { rows, reason: 'test entries of 2009', ...over };
  return s.say(by, 'POST', `/v1/migrations/${no}/quarantine/waive`, body);
};
const sign = async (no: string, by: Name) => {
  // A code counts once.
  s.world.clock.now += 30_000;
  const { json } = await s.say(by, 'POST', `/v1/approvals/${no}/challenge`, {});
  return s.say(by, 'POST', `/v1/approvals/${no}/sign`, s.answerTo(json, by));
};
/** Number of the approval that the refusal asks for; its workflow has begun. */
const askedBy = async ({ status, json }: Awaited<ReturnType<typeof waive>>): Promise<string> => {
  expect([status, json.code]).toEqual([409, 'approval.needed']);
  const { missing = [] } = json as { missing?: string[] };
  const [approval = ''] = missing;
  expect(json.detail).toContain(`perennial approve ${approval}`);
  await s.begin(approval);
  return approval;
};
const waived = () => flow.asked.filter(({ question }) => question.kind === 'waive-held').length;

test('rows are left out once everybody has signed whom the plan names, and exactly these rows', async () => {
  const no = await started();
  const before = waived();
  const approval = await askedBy(await waive(no));
  expect((await s.say('qiu', 'GET', `/v1/approvals/${approval}`)).json).toMatchObject({
    policy: { id: 'change' },
    author: { id: 'lei' },
    statement: { en: expect.stringMatching(/2 quarantined rows .*items: 2.*test entries of 2009/) },
  });
  expect((await sign(approval, 'qiu')).status).toBe(200);
  expect(await waive(no)).toMatchObject({ status: 409, json: { missing: [approval] } });
  expect((await sign(approval, 'owen')).status).toBe(200);
  expect(waived()).toBe(before);
  const other = await waive(no, { rows: rows.slice(1) });
  expect([other.status, other.json.code]).toEqual([409, 'approval.needed']);
  expect(await waive(no, { rows: rows.toReversed() })).toMatchObject({
    status: 200,
    json: { items: [{ kind: 'waived' }, { kind: 'waived' }] },
  });
  expect(waived()).toBe(before + 1);
  expect(flow.asked.at(-1)?.question).toMatchObject({ kind: 'waive-held', asks: { by: 'lei', approval } });
});

test('whoever asks does not sign; after a refusal it is asked for anew', async () => {
  const no = await started({ waive: 'two-of-three' });
  const approval = await askedBy(await waive(no));
  const own = await s.say('lei', 'POST', `/v1/approvals/${approval}/challenge`, {});
  expect([own.status, own.json.errors[0]?.code]).toEqual([409, 'person.author']);
  const { json } = await s.say('qiu', 'POST', `/v1/approvals/${approval}/challenge`, {
    verdict: 'reject',
    reason: 'they are needed',
  });
  await s.say('qiu', 'POST', `/v1/approvals/${approval}/sign`, s.answerTo(json, 'qiu'));
  expect(await askedBy(await waive(no))).toBe(approval.replace(/1$/, '2'));
});

test('where the plan names nobody, nothing is left out and no finding accepted, and it says so', async () => {
  const { waive: _, ...approvals } = aPlan().approvals;
  const plan = { ...aPlan({ name: freshName('plan') }), approvals };
  const { json } = await s.say('ann', 'POST', '/v1/migrations', { plan });
  await s.say('ann', 'POST', `/v1/migrations/${json.no}/start`, {});
  expect(await waive(json.no)).toMatchObject({
    status: 409,
    json: {
      code: 'migration.refused',
      detail: expect.stringContaining('approvals.waive'),
      errors: [{ code: 'waive.nobody' }],
    },
  });
});

test('a finding is accepted by the same request, once it is signed', async () => {
  const no = await started();
  const finding = { finding: 'L1.checksum', table: 'items' };
  const accept = (body: object = finding) =>
    s.say('lei', 'POST', `/v1/migrations/${no}/accept-risk`, body, 'the-same-key');
  expect((await accept()).json.errors[0]?.code).toBe('finding.none');
  const blocker = { ...finding, step: 'verifyTable', reason: '1 of 64 checksums differ', waivable: true };
  await flow.become(`migration/north/${no}`, { blockers: [{ ...blocker, since: 1 }], state: 'blocked' });
  const approval = await askedBy(await accept());
  for (const by of ['qiu', 'owen'] as const) expect(await sign(approval, by)).toMatchObject({ status: 200 });
  expect((await accept()).status).toBe(200);
  expect(flow.applied.at(-1)).toMatchObject({ name: 'accept-risk', body: { ...finding, approval } });
});
