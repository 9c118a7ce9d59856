/** Creates the records that a test needs, so that no test relies on another having run. */

import { checkKinds } from '@perennial/domain/desk/ticket/rules';
import type { Role } from '@perennial/domain/scope/rules';
import { expect } from 'vitest';
import { addSites, type ScriptedSite } from './site.ts';
import { eventually, type World } from './world.ts';

const nextSteps = [{ what: 'explain', owner: 'li-wei', by: '2099-01-05T12:00:00+08:00' }];

/** Commands that take a new ticket to `responded`. */
export const toResponded = {
  respond: { plan: 'Look up the picking rule and explain it', none: 'nothing was changed', nextSteps },
};

/** Commands that take a new question to `resolved`. `fix` is added to the proposed fix. */
export const toResolved = (fix: object = {}) => ({
  ...toResponded,
  'start': {},
  'propose-fix': { summary: 'The older lot', ...fix },
  'verify': { checks: checkKinds.map((kind) => ({ kind, result: 'pass' })) },
});

/** Opens a ticket, sends it `commands` in order and returns its number. */
export const createTicket = async (
  { post }: World,
  fields: object = {},
  commands: Record<string, object> = {},
): Promise<string> => {
  const { no } = await post('/v1/tickets', {
    type: 'question',
    title: 'Which lot is picked first?',
    description: 'Two lots expire on the same day',
    site: 'acme-shanghai',
    module: 'inventory',
    impact: 'user',
    urgency: 'low',
    requester: { name: '王芳' },
    ...fields,
  });
  for (const [name, body] of Object.entries(commands)) await post(`/v1/tickets/${no}/${name}`, body);
  return no;
};

/** Requests an approval and returns its number once its workflow has started. */
export const createApproval = async (
  { post, aside, scope }: World,
  gate: string,
  policy: 'fix' | 'document',
): Promise<string> => {
  const { no } = await post('/v1/approvals', {
    subject: { type: 'document', id: 'D-7' },
    gate,
    customer: 'acme',
    title: 'Release the manual',
    statement: {
      'zh-CN': '我已审阅并同意发布手册。',
      'en': 'I have read the manual and agree to its release.',
    },
    record: { type: 'document', id: 'D-7', version: 3, hash: 'd'.repeat(64) },
    policy,
  });
  await eventually(async () =>
    expect((await aside.store.approvals.get(scope, no))?.workflow.runId).toBeTruthy(),
  );
  return no;
};

/** Afterwards it is that role's turn. */
export const postAs = async (
  { visits, stack }: World,
  role: Role,
  path: string,
  data: object,
): Promise<{ no: string }> => {
  const page = await visits.become(role);
  const { console: origin } = stack.ready;
  const response = await page.request.post(`${origin}${path}`, { headers: { Origin: origin }, data });
  if (!response.ok()) throw new Error(`${path}: ${await response.text()}`);
  return response.json();
};

/** Creates `table` with two rows in the old database and empty in the new one, and returns a plan to migrate it. */
export const migrationPlan = async (world: World, table: 'item' | 'lot', rehearsals = 0): Promise<object> => {
  const create = `CREATE TABLE ${table} (id int PRIMARY KEY, name text NOT NULL)`;
  await world.inDatabase(`${table}_old`, create, `INSERT INTO ${table} VALUES (1, '导管'), (2, 'suture')`);
  await world.inDatabase(`${table}_new`, create);
  const columns = ['id', 'name'].map((column) => ({ to: column, value: { from: column } }));
  return {
    version: 3,
    name: table,
    site: 'acme-shanghai',
    source: { kind: 'postgres', connection: `env:JOURNEY_${table.toUpperCase()}_OLD` },
    target: { kind: 'postgres', connection: `env:JOURNEY_${table.toUpperCase()}_NEW` },
    tables: [{ name: table, from: table, to: table, delta: { by: 'none' }, columns }],
    verify: { level: 'L1' },
    rehearsals: { count: rehearsals },
    approvals: { load: 'fix', goNoGo: 'fix' },
    cutover: {
      checklist: [],
      freezeMs: '5m',
      smoke: [{ id: 'rows', role: 'site', sql: `SELECT id FROM ${table} LIMIT 1` }],
    },
  };
};

export const createMigration = async (...given: Parameters<typeof migrationPlan>): Promise<string> => {
  const plan = JSON.stringify(await migrationPlan(...given));
  return (await postAs(given[0], 'engineer', '/v1/migrations', { plan })).no;
};

/** Registers a site and its staging copy for `product`, and creates an upgrade of them. */
export const createUpgrade = async (
  world: World,
  product: string,
): Promise<{ no: string; site: ScriptedSite }> => {
  const site = await addSites(world, product);
  const { no } = await postAs(world, 'engineer', '/v1/upgrades', { plan: site.plan });
  return { no, site };
};
