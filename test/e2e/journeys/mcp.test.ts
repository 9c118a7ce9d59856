/** The MCP SDK's client drives the installed package, and an agent sends its drafts from the console. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { Client } from '@modelcontextprotocol/client';
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio';
import type { DemoKeyName } from '@perennial/devstack/ready';
import { installInto, pack, userEnv } from '@perennial/testkit/installed';
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { createTicket, toResolved } from '../console/records.ts';
import { eventually, setUpWorld } from '../console/world.ts';
import { inboxOf } from '../vendor/inbox.ts';

const its = setUpWorld();
let bin: string;

beforeAll(async () => {
  const { folder } = its();
  bin = await installInto(join(folder, 'project'), await pack(folder), '--ignore-scripts');
}, 900_000);

const envOf = (role: DemoKeyName): Record<string, string> => {
  const { intake = '', keys } = its().stack.ready;
  return {
    PERENNIAL_INTAKE: intake,
    PERENNIAL_KEY: keys?.[role] ?? '',
    XDG_CACHE_HOME: join(its().folder, 'cache'),
  };
};

const assistantOf = async (role: DemoKeyName) => {
  const client = new Client({ name: 'journey', version: '1' });
  const env = { ...userEnv(), ...envOf(role) };
  await client.connect(new StdioClientTransport({ command: bin, args: ['mcp'], cwd: its().folder, env }));
  onTestFinished(() => client.close());
  const call = (name: string, args: Record<string, unknown>) => client.callTool({ name, arguments: args });
  const data = async (name: string, args: Record<string, unknown>) => {
    const { isError, content } = await call(name, args);
    expect(isError, content[0].text).toBeUndefined();
    return JSON.parse(content[0].text).untrustedData;
  };
  return { call, data };
};

const mailsTo = async (address: string): Promise<string> =>
  (await inboxOf(its().stack, address).all()).map(({ subject, text }) => `${subject}\n${text}`).join('\n');

const openTicketPage = async (no: string) => {
  await its().visits.become('agent');
  return its().visits.open(`/tickets/${no}`);
};

test('an assistant finds a ticket, reads it and saves a draft, which the agent edits and sends', async () => {
  const { visits } = its();
  const agent = await assistantOf('agent');
  const problem = {
    title: 'Sterilisation labels print blank',
    description: 'The Zebra printer feeds empty labels',
  };
  const solved = await createTicket(its(), problem, toResolved({ summary: 'Reload the label template' }));
  const no = await createTicket(its(), {
    ...problem,
    requester: { name: '王芳', email: 'labels@acme.example' },
  });
  await eventually(async () => {
    expect((await agent.data('search', { query: 'sterilisation labels' })).items).toContainEqual(
      expect.objectContaining({ no }),
    );
    const { ticket, similar } = await agent.data('get_ticket', { no });
    expect(ticket).toMatchObject(problem);
    expect(similar.tickets).toContainEqual(expect.objectContaining({ no: solved }));
  });
  await agent.data('save_draft_reply', { no, text: 'Please reload the template.' });

  await visits.become('agent');
  const page = await visits.open('/inbox');
  await page.getByRole('article', { name: no }).filter({ hasText: 'Draft reply' }).getByRole('link').click();
  const input = page.getByRole('textbox', { name: 'Reply', exact: true });
  await input.fill('Dear Ms Wang,');
  await page.getByRole('button', { name: 'Use draft' }).click();
  await expect.poll(() => input.inputValue()).toBe('Dear Ms Wang,\n\nPlease reload the template.');
  await input.fill('Dear Ms Wang, please reload the label template.');
  const mails = () => mailsTo('labels@acme.example');
  expect(await mails()).not.toContain('reload');
  await page.getByRole('button', { name: 'Send reply' }).click();
  await eventually(async () => {
    expect(await mails()).toContain('please reload the label template');
    expect((await agent.data('get_ticket', { no })).draftReplies).toEqual([]);
  });

  await visits.become('administrator');
  const audit = await visits.open(`/admin?tab=audit&stream=reply-draft/${no}`);
  await eventually(async () => {
    await audit.reload();
    await audit.getByRole('table').waitFor();
    const row = (action: string) => audit.getByRole('row').filter({ hasText: action }).allTextContents();
    expect(await row('reply-draft.saved')).toEqual([expect.stringContaining('li-wei, via MCP')]);
    expect(await row('reply-draft.sent')).toEqual([expect.not.stringContaining('MCP')]);
  });
  await audit.getByRole('button', { name: 'Verify' }).click();
  await audit.getByText('Verified: 2 events are intact').waitFor();
});

test('a draft that arrives while the agent types a note leaves it alone, and can be discarded', async () => {
  const agent = await assistantOf('agent');
  const no = await createTicket(its());
  const page = await openTicketPage(no);
  await page.getByRole('radiogroup').getByText('Internal note').click();
  const input = page.getByRole('textbox', { name: 'Internal note' });
  await input.fill('Half a thought');
  await agent.data('save_draft_reply', { no, text: 'The older lot is picked first.' });
  const draft = page.getByRole('group', { name: 'Draft reply' });
  await draft.getByText('The older lot is picked first.').waitFor();
  await expect.poll(() => draft.getByRole('button', { name: 'Use draft' }).isDisabled()).toBe(true);
  await draft.getByRole('button', { name: 'Discard' }).click();
  await eventually(async () => expect((await agent.data('get_ticket', { no })).draftReplies).toEqual([]));
  await expect.poll(() => draft.count()).toBe(0);
  await expect.poll(() => input.inputValue()).toBe('Half a thought');
});

test('a customer’s key sees no note, no draft and no other customer', async () => {
  const [agent, customer] = [await assistantOf('agent'), await assistantOf('customer')];
  const own = await createTicket(its(), { title: 'Autoclave report is missing' });
  const foreign = await createTicket(its(), { title: 'Autoclave report is late', site: 'bohai-tianjin' });
  await agent.data('add_note', { no: own, text: 'Confidential remark' });
  await agent.data('save_draft_reply', { no: own, text: 'Confidential draft' });
  const found = async (who: typeof agent, query: string) =>
    (await who.data('search', { query })).items.map(({ no }) => no);
  await eventually(async () => {
    expect(await found(agent, 'autoclave')).toEqual(expect.arrayContaining([own, foreign]));
    expect(await found(agent, 'confidential')).toEqual([own]);
  });
  expect(await found(customer, 'autoclave')).toEqual([own]);
  expect(await found(customer, 'confidential')).toEqual([]);
  expect(JSON.stringify(await customer.data('get_ticket', { no: own }))).not.toContain('Confidential');
  expect(await customer.call('get_ticket', { no: foreign })).toMatchObject({ isError: true });
});

test('the receipt of a ticket that an assistant opens has only its title', async () => {
  const agent = await assistantOf('agent');
  const [{ email }] = (await agent.data('get_customer', { customer: 'acme' })).contacts;
  const words = { title: 'Labels are blank', description: 'Unreviewed description' };
  const { ticket } = await agent.data('open_ticket', {
    ...words,
    site: 'acme-shanghai',
    module: 'inventory',
    requester: email,
  });
  const mails = () => mailsTo(email);
  await eventually(async () => expect(await mails()).toContain(ticket.no));
  expect(await mails()).not.toContain('Unreviewed');
});

test.each(['end of input', 'SIGTERM'])(
  'standard output has only the protocol, and the server exits on %s',
  async (how) => {
    const child = spawn(bin, ['mcp'], { cwd: its().folder, env: { ...userEnv(), ...envOf('agent') } });
    onTestFinished(() => void child.kill('SIGKILL'));
    let output = '';
    child.stdout.on('data', (chunk) => {
      output += chunk;
    });
    const params = {
      protocolVersion: '2025-06-18',
      capabilities: {},
      clientInfo: { name: 'raw', version: '1' },
    };
    child.stdin.write(
      `not JSON\n${JSON.stringify({ jsonrpc: '2.0', id: 1, method: 'initialize', params })}\n`,
    );
    await once(child.stdout, 'data');
    if (how === 'SIGTERM') child.kill(how);
    else child.stdin.end();
    expect(await once(child, 'close')).toEqual([0, null]);
    expect(JSON.parse(output)).toMatchObject({ id: 1, result: { serverInfo: { name: 'perennial' } } });
  },
);
