/** An owner without an account confirms from the mailed link, and can do nothing else with it. */

import { subjectLinks } from '@perennial/domain/generated/features';
import { policies } from '@perennial/domain/platform/approval/policies';
import { refusalOfSignature } from '@perennial/domain/platform/approval/quorum/rules';
import { platformSubjects } from '@perennial/domain/platform/approval/rules';
import { requestSignature } from '@perennial/feature-kit/gate/request';
import { afterAll, beforeEach, expect, test } from 'vitest';
import { openPreventive } from '../../../testing/preventive.ts';
import { aRequest } from '../../../testing/signers.ts';
import { approvalLinkOf, withApprovalLink } from './url.ts';

const master = Buffer.alloc(32, 7);
const t = await openPreventive({}, () => ({ master }));
const { store, scope, clock } = t;
afterAll(t.close);

const email = 'owen@example.com';
const signer = { store, master, consoleUrl: '', now: () => clock.now };
const allow = (confirmByMail) =>
  store.identity.vendors.changeSettings(scope, { confirmByMail, portalCodes: true, reason: 'test' });
const put = async (id, over) =>
  store.registers.put(
    scope,
    'people',
    [{ ...(await store.registers.get(scope, 'people', 'owen')), id, ...over }],
    'test',
  );
beforeEach(async () => {
  clock.now += 60_000;
  await allow(true);
  await put('owen', { contacts: { email }, roles: ['customer-owner'] });
});

const text = {
  title: 'Estimate',
  request: 'Agree to <b>it</b>.',
  changes: [],
  money: ['CNY 3,000'],
  time: [],
  risk: [],
  unchecked: [],
  refusal: [],
};
const ask = async (type = 'customization') => {
  const given = aRequest();
  const { record } = await requestSignature(t.deps, scope, {
    ...given,
    tenant: 'north',
    subject: { ...given.subject, type },
    summary: { 'zh-CN': text, en: text },
    policy: policies.customer,
    author: { id: 'lei', name: 'Lei' },
    openedAt: clock.now,
  });
  await t.begin(record.no);
  clock.now += 1;
  return record;
};

/** As the dispatcher gets them, with their secrets. */
const outbox = () => store.deliveries.lease(clock.now, 1e10, 500);
const visit = (record, address = email) => {
  const link = approvalLinkOf(signer, record, address);
  const get = () => t.world.app.request(link);
  const read = async () => (await get()).text();
  const press = (fields) =>
    t.world.app.request(`${link}/link-form`, { method: 'POST', body: new URLSearchParams(fields) });
  const getCode = async (fields = { action: 'approve' }) => {
    expect((await press(fields)).status).toBe(303);
    const mail = (await outbox()).findLast(({ event }) => event === 'confirmationCode');
    expect(mail.address).toBe(address);
    return {
      action: 'confirm',
      code: mail.letter.code,
      challenge: /name="challenge" value="(\w+)"/.exec(await read())[1],
    };
  };
  return { link, get, read, press, getCode, stored: () => store.approvals.get(scope, record.no) };
};

test('the link and a code confirm the same hash and summary once, and the record names the method', async () => {
  const record = await ask();
  const page = visit(record);
  expect(await page.read()).toMatch(/&lt;b&gt;it.*CNY 3,000/s);
  await page.press({});
  expect((await outbox()).filter(({ letter }) => letter)).toEqual([]);

  const answer = await page.getCode();
  await page.press({ action: 'approve' });
  expect(await outbox()).toEqual([]);
  const audit = await store.audit.stream(scope, `signing/${record.no}`, { limit: 9 });
  expect(JSON.stringify([audit, await page.read()])).not.toMatch(new RegExp(`\\b${answer.code}\\b`));

  const presses = await Promise.all([page.press(answer), page.press(answer)]);
  expect(presses.map(({ status }) => status)).toEqual([303, 303]);
  const { state, signatures } = await page.stored();
  expect([state, signatures]).toMatchObject([
    'approved',
    [{ by: { id: 'owen' }, authentication: 'mailed-code' }],
  ]);
  const { signature } = await store.signatures.evidence('north', signatures[0].id);
  expect(signature.manifest).toMatchObject({ record: record.record, summary: record.summary });
  expect(await page.read()).toContain('confirmed this with a mailed code');
});

test('an objection needs a reason and its own code', async () => {
  const page = visit(await ask());
  const agreed = await page.getCode();
  clock.now += 1;
  expect((await page.press({ action: 'reject', reason: ' ' })).status).toBe(422);
  const objected = await page.getCode({ action: 'reject', reason: 'Too dear' });
  expect((await page.press(agreed)).status).toBe(422);
  await page.press(objected);
  expect(await page.stored()).toMatchObject({ state: 'rejected', signatures: [{ reason: 'Too dear' }] });
});

test('a code ends after five tries or ten minutes, and fits no other approval', async () => {
  const [page, other] = [visit(await ask()), visit(await ask())];
  const tried = await page.getCode();
  expect((await other.press(tried)).status).toBe(422);
  for (const code of ['', '1', 'abcdef', '1234567', '一二三四五六'])
    expect((await page.press({ ...tried, code })).status).toBe(422);
  expect((await page.press(tried)).status).toBe(422);
  const late = await other.getCode();
  clock.now += 600_000;
  expect((await other.press(late)).status).toBe(422);
  for (const one of [page, other]) expect((await one.stored()).signatures).toEqual([]);
});

test('five codes an hour', async () => {
  clock.now = Math.ceil(clock.now / 3_600_000) * 3_600_000;
  const page = visit(await ask());
  const statuses = [];
  for (const _ of Array(6)) {
    clock.now += 60_000;
    statuses.push((await page.press({ action: 'approve' })).status);
  }
  expect(statuses).toEqual([303, 303, 303, 303, 303, 409]);
  expect((await outbox()).filter(({ letter }) => letter)).toHaveLength(5);
});

test('while Temporal is unavailable the answer is kept, and not asked for again', async () => {
  const page = visit(await ask());
  const answer = await page.getCode();
  t.outside.away = true;
  await page.press(answer);
  t.outside.away = false;
  expect(await page.read()).toContain('We have received your answer');
});

test('every wrong link gets the same page', async () => {
  const [record, other] = [await ask(), await ask()];
  const { link } = visit(record);
  const wrong = [
    link.replace(record.no, other.no),
    link.replace(record.no, 'X.y.1'),
    link.replace('north', 'south'),
    `${link}0`,
    visit(record, 'lei@example.com').link,
  ];
  const responses = await Promise.all(wrong.map((one) => t.world.app.request(one)));
  expect(new Set(responses.map(({ status }) => status))).toEqual(new Set([404]));
  expect(new Set(await Promise.all(responses.map((one) => one.text()))).size).toBe(1);
});

test('a changed address ends the old link, is announced there, and is shown beside the confirmation', async () => {
  const record = await ask();
  await outbox();
  await put('owen', { contacts: { email: 'new@example.com' } });
  expect(await outbox()).toMatchObject([{ event: 'account-change', address: email }]);
  expect((await visit(record).get()).status).toBe(404);
  const page = visit(record, 'new@example.com');
  await page.press(await page.getCode());
  const { json } = await t.say('lei', 'GET', `/v1/approvals/${record.no}`);
  expect(json.signatures[0].accountChanges[0].kind).toBe('address');
});

test('no code goes to an address of the staff', async () => {
  await put('owen', { contacts: { email: 'LEI@example.com' } });
  const page = visit(await ask(), 'lei@example.com');
  await page.press({ action: 'approve' });
  expect((await outbox()).filter(({ letter }) => letter)).toEqual([]);
  expect(await page.read()).toContain('belongs to the vendor');
});

test('an owner learns that the vendor has put somebody in their place', async () => {
  await outbox();
  await put('owen', { roles: [] });
  await put('stand-in', { roles: ['customer-owner'], contacts: { email: 'stand-in@example.com' } });
  expect((await outbox()).map(({ address }) => address)).toEqual([email, email]);
  expect(await store.identity.accountChanges(scope, ['stand-in'])).toMatchObject([{ kind: 'owner' }]);
  await put('stand-in', { roles: [], contacts: {} });
});

const commercial = [
  'amendment',
  'annualreview',
  'concession',
  'contract',
  'customization',
  'renewal',
  'statement',
];

test.each([...platformSubjects, ...Object.keys(subjectLinks)])(
  'a code satisfies %s only if that is commercial',
  async (type) => {
    const record = await ask(type);
    const isCommercial = commercial.includes(type);
    expect(record.policy.confirmable ?? false).toBe(isCommercial);
    const signed = {
      id: 's',
      by: { id: 'owen' },
      role: 'customer-owner',
      purpose: 'approve',
      verdict: 'approve',
      authentication: 'mailed-code',
    };
    // The workflow's own rule holds even if the stored policy is wrong.
    const marked = { ...record, policy: { ...policies.change, confirmable: true } };
    expect(refusalOfSignature(marked, signed)).toBe(isCommercial ? undefined : 'signature.required');
    for (const over of [
      { role: 'qa' },
      { purpose: 'break-glass' },
      { purpose: 'review' },
      { onBehalfOf: { id: 'bo' } },
    ])
      expect(refusalOfSignature(marked, { ...signed, ...over })).toBe('signature.required');
    if (isCommercial) return;
    await visit(record).press({ action: 'approve' });
    expect((await outbox()).filter(({ letter }) => letter)).toEqual([]);
  },
);

test('a signature is needed for an API caller’s text, by the vendor’s setting, and by the contract', async () => {
  const byApi = await t.asked({ subject: { type: 'contract', id: 'any' }, policy: 'customer' });
  expect(byApi.policy.confirmable).toBeUndefined();
  const challenge = await t.post('owen', `/v1/approvals/${(await ask()).no}/challenge`, {
    authentication: 'mailed-code',
  });
  expect(challenge.status).toBe(422);
  await allow(false);
  expect((await ask()).policy.confirmable).toBeUndefined();
  await allow(true);
  const { version: _, ...contract } = await store.contracts.inForce(scope, 'acme', clock.now);
  await store.contracts.put(scope, { ...contract, signaturesOnly: true }, { reason: 'test' });
  expect((await ask()).policy.confirmable).toBeUndefined();
  await store.contracts.put(scope, contract, { reason: 'test' });
});

test('only the owner’s mail gets the link', async () => {
  const { no } = await ask();
  const payload = { text: `/approvals/${no}`, card: { url: `/approvals/${no}` } };
  const sentTo = (recipient) => withApprovalLink(signer, { tenant: 'north', ticket: no, recipient }, payload);
  expect((await sentTo('owen')).text).toMatch(/^\/hooks\/approval\//);
  expect(await sentTo('lei')).toEqual({});
  expect((await t.say('owen', 'GET', `/v1/approvals/${no}`)).json.ownerUrl).toBeUndefined();
});

test('an owner enrols when a signature is due, and then no longer enters the portal by code', async () => {
  const address = 'ou@example.com';
  await put('ou', { contacts: { email: address } });
  const { clerks, logins, grants, training } = store.identity;
  expect(await clerks.find('north', address)).toMatchObject([{ id: 'ou', seesFee: true }]);
  const page = visit(await ask('upgrade'), address);
  await page.press({ action: 'acknowledge' });
  await page.press({ action: 'invite' });
  expect((await outbox()).filter(({ letter }) => letter)).toMatchObject([{ address, event: 'invitation' }]);
  expect(await grants.ofPerson(scope, 'ou')).toEqual([]);

  await logins.attach(scope, { account: 'ou', person: 'ou', email: address, customer: 'acme' });
  expect(await page.read()).toContain('About your electronic signature');
  await page.press({ action: 'acknowledge' });
  expect(await grants.ofPerson(scope, 'ou')).toMatchObject([{ role: 'customer-owner' }]);
  expect(await training.list(scope, 'ou')).toMatchObject([{ date: clock.now, recorded: { by: 'ou' } }]);
  expect(await clerks.find('north', address)).toEqual([]);
});
