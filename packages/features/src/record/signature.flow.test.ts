import { createHash } from 'node:crypto';
import { defineRecord } from '@perennial/domain/record/define';
import { createBody } from '@perennial/domain/record/schema';
import { signatureFaults } from '@perennial/domain/record/signature';
import { followSignature } from '@perennial/feature-kit/record/signature';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { openPreventive } from '../testing/preventive.ts';
import { updateRecord } from './actions/update.ts';
import { describeRecord } from './gates.ts';

const labels = {
  'statement': 'I agree.',
  'field.what': 'Gauge',
  'field.error': 'Error',
  'field.owner': 'By',
};
const definition = {
  // It borrows the collection of improvements.
  name: 'improvement',
  fields: {
    customer: { kind: 'customer' },
    what: { kind: 'text', max: 50 },
    error: { kind: 'number', min: -1, max: 1, editable: true },
    sealed: { kind: 'boolean' },
    owner: { kind: 'person' },
  },
  title: 'what',
  transitions: { draft: ['submitted'], submitted: [], signed: [] },
  closedStates: ['signed'],
  signature: { policy: 'customer', waitsIn: 'submitted', approved: 'signed', rejected: 'draft' },
  labels: { 'en': labels, 'zh-CN': labels },
};
const type = defineRecord(definition);
const values = { customer: 'acme', error: 0, owner: 'lei', sealed: false, what: 'Scale' };

let t: Awaited<ReturnType<typeof openPreventive>>;
beforeAll(async () => {
  t = await openPreventive();
});
afterAll(() => t.close());

const aRecord = async (what) => {
  const records = t.store.improvements;
  const created = await records.create(t.scope, { ...values, what, state: 'draft', openedAt: t.clock.now });
  const { no } = created;
  const update = (change) =>
    updateRecord(t.deps, t.scope, { type, records, no }, { ...change, reason: 'test' });
  return {
    no,
    update,
    submit: async () => (await update({ state: 'submitted' })).submission.approval,
    follow: async () => {
      await Promise.all([1, 2].map(() => followSignature(t.deps, type, records, created)));
      return records.get(t.scope, no);
    },
  };
};

const factsOf = async (approval) => {
  const describe = await describeRecord('improvements', type)(
    t.store,
    t.scope,
    await t.store.approvals.get(t.scope, approval),
  );
  return Object.fromEntries(describe((code) => code, 'en').map(({ label, lines }) => [label, lines.join()]));
};

test('the signature covers every field, and locks the record', async () => {
  const { no, update, submit, follow } = await aRecord('Scale');
  await expect(update({ state: 'signed' })).rejects.toThrow('cannot change from draft to signed');
  const approval = await submit();
  expect(await submit()).toBe(approval);
  const hash = createHash('sha256')
    .update(JSON.stringify({ customer: 'acme', no, values }))
    .digest('hex');
  expect(await t.store.approvals.get(t.scope, approval)).toMatchObject({
    record: { hash },
    author: { id: t.scope.actor.id },
  });
  const { name } = await t.store.registers.get(t.scope, 'people', 'lei');
  expect(await factsOf(approval)).toMatchObject({ Gauge: 'Scale', Error: '0', By: name });
  await expect(update({ error: 1 })).rejects.toThrow('waits for a signature');
  expect((await follow()).state).toBe('submitted');
  await t.sign('owen', approval);
  expect(await follow()).toMatchObject({ state: 'signed', rev: 4, closedAt: t.clock.now });
  await expect(update({ error: 1 })).rejects.toThrow('is signed');
});

test('a rejected record can be submitted again unchanged', async () => {
  const { submit, follow } = await aRecord('Caliper');
  const first = await submit();
  await t.sign('owen', first, { verdict: 'reject', reason: 'measure again' });
  expect(await follow()).toMatchObject({ state: 'draft', outcome: 'measure again' });
  expect(await submit()).not.toBe(first);
  expect((await follow()).state).toBe('submitted');
});

test('a signature does not count for a record that has changed', async () => {
  const { no, submit, follow } = await aRecord('Thermometer');
  const approval = await submit();
  await t.store.improvements.update(t.scope, no, (old) => ({
    record: { ...old, owner: 'ann' },
    action: 'handed-over',
  }));
  expect(await factsOf(approval)).toEqual({ 'basis.note': 'basis.superseded' });
  await t.sign('owen', approval);
  expect((await follow()).state).toBe('draft');
});

test.each([
  [{}, []],
  [{ transitions: { draft: ['signed'], submitted: [], signed: [] } }, [/lead to signed/]],
  [{ transitions: { draft: [], submitted: [], signed: ['draft'] } }, [/may leave/]],
  [{ transitions: { signed: [], draft: [], submitted: [] } }, [/start as signed/]],
  [{ closedStates: [] }, [/closedStates/]],
  [{ fields: {} }, [/customer or contract/]],
  [{ labels: { 'en': labels, 'zh-CN': {} } }, [/statement/]],
])('the faults of a definition with %j', (change, faults) => {
  expect(signatureFaults({ ...type, ...change })).toEqual(
    faults.map((fault) => expect.stringMatching(fault)),
  );
});

test('numbers and booleans are validated', () => {
  const accepts = (change) => createBody(type).safeParse({ ...values, ...change }).success;
  expect([{ error: -0.5 }, { error: 2 }, { error: '0' }, { sealed: 'no' }].map(accepts)).toEqual([
    true,
    false,
    false,
    false,
  ]);
});
