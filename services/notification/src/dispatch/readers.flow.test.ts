/** What a customer's webhook gets, and what an answer to one of our mails shows to the sender's colleagues. */
import { idHash } from '@perennial/channels/email/trace';
import { notify } from '@perennial/store/platform/notification/notify';
import { afterAll, expect, test } from 'vitest';
import { openMailDesk } from '../testing/mail-desk.ts';
import { expandOnce } from './dispatch.ts';

const desk = await openMailDesk();
const { world, li, acme } = desk;
const { store, clock } = world;
afterAll(() => world.close());

const minor = { impact: 'user', urgency: 'low' };
const putWebhook = (id, more = {}) => desk.put('webhooks', { id, url: 'https://erp.example/hook', ...more });
const posted = async () => {
  await desk.mails();
  const byWebhook = Object.groupBy(desk.posts.splice(0), ({ to }) => to);
  return (id) => JSON.stringify(byWebhook[id] ?? []);
};

test("a customer's webhook gets what that customer reads", async () => {
  await putWebhook('own');
  await putWebhook('acme', { customer: 'acme' });
  const no = await li.open(minor);
  await li.post(`/tickets/${no}/updates`, { text: 'their own fault', visibility: 'internal' });
  await li.post(`/tickets/${no}/updates`, { text: 'we are at it', visibility: 'public' });
  await li.post(`/tickets/${no}/triage`, { class: 'data' });
  await li.post(`/tickets/${no}/hold`, { on: 'customer', reason: 'logs' });
  await li.post(`/tickets/${no}/resume`, { note: 'pushy' });
  const got = await posted();
  for (const text of ['their own fault', 'we are at it', 'pushy']) expect(got('own')).toContain(text);
  expect(got('acme')).toMatch(/we are at it/);
  expect(got('acme')).toMatch(/ticket\.resumed/);
  expect(got('acme')).not.toMatch(/their own fault|pushy/);
});

test('a queued event is withheld once its ticket is refiled, or its webhook is given to a customer', async () => {
  const [misfiled, kept] = [await li.open({ ...minor, title: 'Salary' }), await li.open(minor)];
  await li.post(`/tickets/${kept}/updates`, { text: 'their own fault', visibility: 'internal' });
  await li.post(`/tickets/${kept}/triage`, { class: 'data' });
  await li.post(`/tickets/${kept}/hold`, { on: 'customer', reason: 'logs' });
  await li.post(`/tickets/${kept}/resume`, { note: 'pushy' });
  await expandOnce(desk.dispatch);
  await li.post(`/tickets/${misfiled}/refile`, {
    site: 'bohai-tianjin',
    requester: { name: '赵强' },
    messages: [],
  });
  await putWebhook('own', { customer: 'acme' });
  const got = await posted();
  for (const id of ['own', 'acme']) {
    expect(got(id)).toContain(kept);
    expect(got(id)).not.toMatch(/Salary|their own fault|pushy/);
  }
});

const owner = { name: 'Ma Li', email: 'ma@acme.example' };
const subject = 'Renewal at ¥63,000';
const reference = `<${idHash('offer')}@vendor.example>`;
const answerOffer = (words, headers) =>
  desk.send({
    from: owner.email,
    subject: `Re: ${subject}`,
    text: `${words}\n\n> The fee is ¥63,000. 整个系统宕机，全厂停工。`,
    headers,
  });

test.each([
  ['its reference', { 'In-Reply-To': reference }],
  ['its subject alone', {}],
])('the answer to an offer, known by %s, waits in triage and never shows the fee', async (how, headers) => {
  await desk.put('customers', { id: 'acme', name: 'Acme', contacts: [owner] });
  await store.deliveries.queue(
    notify({
      id: how,
      tenant: 'north',
      customer: 'acme',
      event: 'reminder',
      about: 'RN-1',
      now: clock.now,
      to: [{ id: 'contact-1', locale: 'en', contacts: owner }],
      text: () => ({ subject, text: 'The fee is ¥63,000.' }),
    }),
  );
  const waiting = await answerOffer(`Can we talk about ${how}?`, headers);
  expect(waiting).toMatchObject({ outcome: 'triage', triage: { reason: 'otherMail' } });
  expect([waiting.emergency, waiting.unsure]).toEqual([undefined, undefined]);
  const { ticket } = (await li.post(`/inbound/${waiting.id}/adopt`, { customer: 'acme' })).json;
  const again = await answerOffer('On Monday?', { References: `${reference} <${waiting.externalId}>` });
  expect(again).toMatchObject({ outcome: 'appended', ticket });
  const shown =
    (await acme.get(`/tickets/${ticket}`)).text + (await acme.get(`/tickets/${ticket}/timeline`)).text;
  expect(shown).toMatch(/Can we talk.*On Monday/s);
  expect(shown).not.toContain('63,000');
});

test("a site's contact learns nothing of another site's ticket by mail", async () => {
  const lin = { name: 'Lin', email: 'lin@acme.example' };
  await desk.put('sites', { id: 'acme-wuxi', name: 'Wuxi', customer: 'acme', contacts: [lin] });
  const other = await li.open({ ...minor, title: 'Recall of lot 7' });
  const own = await li.open({ ...minor, title: 'Scanner', site: 'acme-wuxi' });
  await desk.mails();
  await desk.send({ from: lin.email, subject: 'status', text: 'status' });
  const answers = JSON.stringify(await desk.mails());
  expect([answers.includes(own), answers.includes(other)]).toEqual([true, false]);
  const named = await desk.send({
    from: lin.email,
    subject: `Re: [${other}]`,
    text: 'The printer is out too',
  });
  expect(named.ticket).not.toBe(other);
});
