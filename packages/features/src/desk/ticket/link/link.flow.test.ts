import { aNotice } from '@perennial/domain/contracts/change-notice/testing/a-notice';
import { aSite } from '@perennial/domain/delivery/upgrade/testing/a-site';
import { afterAll, expect, test } from 'vitest';
import { documentLinkOf } from '../../../contracts/report/link/url.ts';
import { storeFile } from '../../inbound/actions/store-file.ts';
import { openInbox } from '../../inbound/api/testing/inbox.ts';
import { ticketLinkOf, withTicketLink } from './url.ts';

const master = Buffer.alloc(32, 7);
const box = await openInbox(() => ({ master }));
const { store, clock, scopeOf, app } = box.world;
afterAll(() => box.world.close());

const email = 'wang.fang@acme.example';
const signer = (daysAgo = 0) => ({ master, consoleUrl: '', now: () => clock.now - daysAgo * 86_400_000 });
const linkOf = (no, address = email, daysAgo = 0) =>
  ticketLinkOf(signer(daysAgo), { tenant: 'north', no }, address);
const open = (over = {}) =>
  box.li.open({
    type: 'question',
    impact: 'user',
    urgency: 'normal',
    requester: { name: '王芳', email },
    ...over,
  });
const command = async (no, name, body) => {
  const { status, json } = await box.li.post(`/tickets/${no}/${name}`, body);
  expect(status, json.detail).toBeLessThan(300);
};
const read = async (link) => (await app.request(link)).text();
const statusOf = async (link) => (await app.request(link)).status;
const eventsOf = async (no, kind) => (await box.timeline(no)).filter((event) => event.kind === kind);

/** Opens the page, and returns a way to submit its form. */
const visit = async (link) => {
  const hidden = [...(await read(link)).matchAll(/type="hidden" name="(\w+)" value="(\d*)"/g)];
  return (fields) => {
    const body = new FormData();
    for (const [name, value] of [...hidden.map((one) => one.slice(1)), ...Object.entries(fields)])
      body.append(name, value);
    return app.request(`${link}/link-form`, { method: 'POST', body });
  };
};

test('one press confirms and rates as the customer, and a scanner changes nothing', async () => {
  const no = await open();
  await command(no, 'answer', { text: 'Press F5.' });
  expect(await read(`${linkOf(no)}?rating=5`)).toContain('Press F5.');
  const press = await visit(linkOf(no));
  expect((await press({})).status).toBe(422);
  expect((await box.ticket(no)).state).toBe('resolved');
  for (const _ of [1, 2]) expect((await press({ rating: '4' })).status).toBe(303);
  expect(await box.ticket(no)).toMatchObject({ state: 'closed', rating: 4 });
  expect(await eventsOf(no, 'accepted')).toMatchObject([{ actor: { kind: 'customer', name: '王芳' } }]);
});

test('one press reopens, and an old page cannot accept a solution that it did not show', async () => {
  const no = await open();
  await command(no, 'answer', { text: 'Press F5.' });
  const press = await visit(linkOf(no));
  for (const _ of [1, 2]) expect((await press({ action: 'reopen' })).status).toBe(303);
  expect(await eventsOf(no, 'reopened')).toHaveLength(1);
  clock.now += 1_000;
  await command(no, 'answer', { text: 'Press F6.' });
  const refused = await press({ rating: '5', text: 'my draft' });
  expect([refused.status, await refused.text()]).toEqual([409, expect.stringMatching(/F6.*my draft/s)]);
});

test('a reply takes a large file once; notes, their files and reasons are not shown', async () => {
  const no = await open();
  const link = linkOf(no);
  const press = await visit(link);
  const reply = { action: 'reply', text: '<b>看图</b>', files: new File(['x'.repeat(2e6)], '截图.txt') };
  for (const _ of [1, 2]) expect((await press(reply)).status).toBe(303);
  expect((await press({ ...reply, files: new File([], 'empty.txt') })).status).toBe(422);
  const messages = await eventsOf(no, 'message-received');
  expect(messages).toHaveLength(1);
  const secret = await box.li.upload('pushy', 'pushy.txt');
  await command(no, 'updates', { text: 'pushy', visibility: 'internal', attachments: [secret] });
  await command(no, 'answer', { text: 'Done.' });
  await command(no, 'reopen', { reason: 'pushy' });
  await command(no, 'cancel', { reason: 'pushy' });
  const page = await read(link);
  expect(page).toMatch(/&lt;b&gt;看图.*截图\.txt/s);
  expect(page).not.toMatch(/pushy|undefined|false/);
  expect(await statusOf(`${link}?file=${messages[0].data.attachments[0].sha256}`)).toBe(200);
  expect(await statusOf(`${link}?file=${secret}`)).toBe(404);
  expect(await statusOf(/\/hooks\/subscription[^"]+/.exec(page)[0])).toBe(200);
});

test('every wrong or ended link gets the same page', async () => {
  const [no, refiled] = [await open(), await open()];
  const outsider = 'out@other.example';
  await command(no, 'cc', { add: [outsider] });
  expect(await statusOf(linkOf(no, outsider))).toBe(200);
  await command(no, 'cc', { remove: [outsider] });
  const [site] = (
    await store.registers.list(scopeOf('lead'), 'sites', { limit: 1, where: { customer: 'bohai' } })
  ).items;
  await command(refiled, 'refile', {
    site: site.id,
    module: site.modules[0],
    title: 'Moved',
    requester: { name: '赵强' },
    messages: [1],
  });
  const wrong = [
    linkOf(no, outsider),
    linkOf(refiled),
    linkOf(no, 'zhao@bohai.example'),
    linkOf(no).replace(/\d+$/, '99999'),
    linkOf(no).replace('north', 'south'),
    linkOf('T-9'),
    '/hooks/ticket/north/%00..',
  ];
  expect([...new Set(await Promise.all(wrong.map(read)))]).toEqual([expect.stringContaining('链接无效')]);
});

test('an expired link only mails a new one, once', async () => {
  const no = await open();
  const press = await visit(linkOf(no, email, 31));
  expect((await press({ action: 'reply', text: 'late' })).status).toBe(410);
  for (const _ of [1, 2]) await press({ action: 'renew' });
  const mails = await box.deliveries(`new-link/north/${no}`);
  expect(mails).toMatchObject([{ address: email, payload: { text: expect.stringContaining(linkOf(no)) } }]);
});

test('a merged ticket leads to its target, a colleague only reads, and presses are limited', async () => {
  const [no, into] = [
    await open({ description: 'My own words' }),
    await open({ requester: { name: 'Boss', email: 'boss@vendor.example' } }),
  ];
  await command(no, 'merge', { into });
  expect(await read(linkOf(no))).toContain('My own words');
  const [press, asStaff] = [await visit(linkOf(no)), await visit(linkOf(into, 'boss@vendor.example'))];
  await press({ action: 'reply', text: 'Me too' });
  await asStaff({ action: 'reply', text: 'Not the customer' });
  expect(await eventsOf(into, 'message-received')).toMatchObject([{ data: { text: 'Me too' } }]);
  await Promise.all(Array.from({ length: 19 }, () => press({})));
  const refused = await press({});
  expect([refused.status, refused.headers.get('Content-Type')]).toEqual([
    429,
    expect.stringContaining('text/html'),
  ]);
  expect(await refused.text()).toContain('10 分钟后再试');
});

test('a chat notice that falls back to mail gets a personal link, only for a customer and only to its ticket', () => {
  const delivery = {
    tenant: 'north',
    ticket: 'T-1',
    channel: 'email',
    address: email,
    tried: [{ channel: 'wecom' }],
  };
  const text = 'See /tickets/T-12 and /tickets/T-1';
  const mailTo = (audience) => withTicketLink(signer(), { ...delivery, audience }, text);
  expect(mailTo('requester')).toBe(`See /tickets/T-12 and ${linkOf('T-1')}`);
  expect(mailTo('assignee')).toBe(text);
});

test('a link in a mailed reply is masked', async () => {
  const no = await open();
  await box.receive({ thread: no, text: `I opened ${linkOf(no)}` });
  expect((await eventsOf(no, 'message-received'))[0].data.text).toContain('x'.repeat(20));
});

test('a contact acknowledges a change notice of her own company', async () => {
  const { no } = await store.changeNotices.give(scopeOf('lead'), aNotice({ sentAt: clock.now }));
  const to = (customer) =>
    documentLinkOf(
      signer(),
      { tenant: 'north', customer, kind: 'change-notice', no },
      'consultant@example.org',
    );
  const acknowledged = async () => (await store.changeNotices.get(scopeOf('lead'), no)).acknowledged;
  expect(await statusOf(to('bohai'))).toBe(404);
  const press = await visit(to('acme'));
  await press({});
  expect(await acknowledged()).toBeUndefined();
  await press({ action: 'acknowledge' });
  expect((await acknowledged()).note).toContain('Consultant');
});

test('after a reply has opened a follow-up, the link leads there and does not reopen the closed ticket', async () => {
  const no = await open();
  await command(no, 'answer', { text: 'Press F5.' });
  await (await visit(linkOf(no)))({ rating: '5' });
  const press = await visit(linkOf(no));
  const { ticket: followUp } = await box.receive({ thread: no, text: 'The button is still grey' });
  expect(followUp).not.toBe(no);
  const refused = await press({ action: 'reopen', files: new File(['photo'], 'photo.txt') });
  expect([refused.status, await refused.text()]).toEqual([
    409,
    expect.stringMatching(/Nothing was sent.*files again/s),
  ]);
  expect((await box.ticket(no)).state).toBe('closed');
  expect(await read(linkOf(no))).toMatch(/is continued in this ticket.*still grey.*Press F5/s);
});

test('equal files keep the names that their senders gave them', async () => {
  const mailed = async (name, address) => {
    const file = await storeFile(store, 'north', { bytes: Buffer.from('one template'), name });
    return (await box.receive({ address, attachments: [file] })).ticket;
  };
  await mailed('acme-wages.txt', email);
  const no = await mailed('bohai.txt', 'zhao@bohai.example');
  const { files } = await box.ticket(no);
  expect(files).toMatchObject([{ name: 'bohai.txt' }]);
  expect(await read(linkOf(no, 'zhao@bohai.example'))).toContain('bohai.txt');
  const { items } = (await box.world.as('lead', 'GET', '/v1/ticket-export')).json;
  expect(items.find(({ id }) => id === no).attachments).toMatchObject([{ name: 'bohai.txt' }]);
  const { sha256 } = files[0];
  const typed = await open({ attachments: [sha256], attachmentNames: { [sha256]: 'typed.txt' } });
  expect((await box.ticket(typed)).files).toMatchObject([{ name: 'typed.txt' }]);
});

test('a change notice shows a site’s current postponement, and none of another notice', async () => {
  const subject = { type: 'upgrade', id: 'U-7' };
  const { no } = await store.changeNotices.give(scopeOf('lead'), aNotice({ subject, sentAt: clock.now }));
  const link = documentLinkOf(
    signer(),
    { tenant: 'north', customer: 'acme', kind: 'change-notice', no },
    email,
  );
  const postponedTo = Date.parse('2026-03-09T20:00:00+08:00');
  for (const [site, siteName] of [
    ['acme-shanghai', 'Pudong'],
    ['acme-other', 'Elsewhere'],
  ]) {
    const workflow = { id: `site-upgrade/north/U-7/${site}`, runId: 'r' };
    const record = aSite({
      tenant: 'north',
      customer: 'acme',
      upgrade: 'U-7',
      site,
      siteName,
      postponedTo,
      workflow,
    });
    await store.siteUpgrades.flush({
      workflowId: workflow.id,
      runId: 'r',
      record,
      events: [],
      deliveries: [],
    });
  }
  const page = await read(link);
  expect(page).toMatch(/Pudong.*2026-03-09 20:00/);
  expect(page).not.toContain('Elsewhere');
});

test('a clerk rates a ticket that staff have closed, corrects the rating and adds a remark', async () => {
  const no = await open();
  await command(no, 'answer', { text: 'Press F5.' });
  await command(no, 'close');
  for (const fields of [{ rating: '1' }, { rating: '5' }, { action: 'rate', text: 'Quick, thanks.' }])
    expect((await (await visit(linkOf(no)))(fields)).status).toBe(303);
  expect(await box.ticket(no)).toMatchObject({ state: 'closed', rating: 5 });
  expect(await read(linkOf(no))).toMatch(/Quick, thanks.*Your rating: Very satisfied/s);
  expect((await box.li.post(`/tickets/${no}/rate`, { rating: 1 })).status).toBe(403);
});

test('files that are too large leave the page with its text, at an address that can be opened again', async () => {
  const link = linkOf(await open());
  const files = new File([new Uint8Array(27 * 2 ** 20)], 'video.mp4');
  const refused = await (await visit(link))({ text: '请看视频', files, action: 'reply' });
  expect([refused.status, await refused.text()]).toEqual([413, expect.stringMatching(/25 MB.*请看视频/s)]);
  const again = await app.request(`${link}/link-form`);
  expect([again.status, again.headers.get('Location')]).toEqual([303, link]);
});
