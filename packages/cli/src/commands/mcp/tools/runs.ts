/** Where migrations and upgrades stand, and who must act. */
import type { Migration, SiteUpgrade, Upgrade } from '@perennial/client/client';
import { maxItems } from '@perennial/features/customers/inbox/rules';
import type { Call } from '../call.ts';
import { defineTool, pageSize, recordNumber } from '../tool.ts';
import { workOf } from './find.ts';

type Run = Migration | Upgrade;

const runHead = ({ no, title, state, phase, customer, nextDeadline, updatedAt }: Run): object => ({
  no,
  title,
  state,
  phase,
  customer,
  nextDeadline,
  updatedAt,
});

const blockersOf = ({ blockers }: Run | SiteUpgrade): object[] =>
  blockers.map(({ step, reason, since, waivable }) => ({ step, reason, since, waivable }));

/** From the inbox, which decides whose turn it is. */
const tasksOf = async ({ api, me, cut }: Call, { no, customer }: Run): Promise<object[] | undefined> => {
  const { may } = await me();
  if (!may.includes('inbox.read')) return undefined;
  const view = may.includes('inbox.team') ? 'open' : 'mine';
  const { items, total } = await api.get('/v1/inbox', { query: { view, customer, limit: maxItems } });
  if (total > items.length)
    cut(`Tasks may be missing: only the ${items.length} most urgent of the inbox were read.`);
  return items.filter((item) => item.no === no && item.action !== 'wait').map(workOf);
};

const signaturesOf = ({ api }: Call, { approvals }: Run): Promise<object[]> =>
  Promise.all(
    approvals
      .filter(({ state }) => state === 'pending')
      .map(async ({ no }) => {
        const { gate, missing, deadline, waitsForMe } = await api.get('/v1/approvals/{no}', {
          params: { no },
        });
        return { no, gate, missing, deadline, waitsForMe };
      }),
  );

const statusOf = async (call: Call, run: Run): Promise<object> => {
  const [tasks, signatures] = await Promise.all([tasksOf(call, run), signaturesOf(call, run)]);
  return {
    ...runHead(run),
    author: run.author,
    mustAct: { tasks, signatures },
    blockers: blockersOf(run),
    phases: run.phases.map(({ phase, startedAt, endedAt, lateAt }) => ({
      phase,
      startedAt,
      endedAt,
      lateAt,
    })),
  };
};

export const listOpenRuns = defineTool({
  name: 'list_open_runs',
  description: 'List the migrations and upgrades that have not ended.',
  input: {},
  run: async (_args, { api, cut }) => {
    const query = { open: 'true', limit: pageSize } as const;
    const [migrations, upgrades] = await Promise.all([
      api.get('/v1/migrations', { query }),
      api.get('/v1/upgrades', { query }),
    ]);
    if (migrations.nextCursor || upgrades.nextCursor)
      cut(`Only the newest ${pageSize} of each kind are listed.`);
    return { migrations: migrations.items.map(runHead), upgrades: upgrades.items.map(runHead) };
  },
});

export const getMigration = defineTool({
  name: 'get_migration',
  description:
    'Where a data migration stands: its phase, blockers, rehearsals, open tickets, and who must act or sign.',
  input: { no: recordNumber('M-1001') },
  run: async (params, call) => {
    const migration = await call.api.get('/v1/migrations/{no}', { params });
    const { site, rehearsals, heldUp, tickets } = migration;
    return {
      ...(await statusOf(call, migration)),
      site,
      rehearsals,
      retrying: heldUp.map(({ table, reason }) => ({ table, reason })),
      openTickets: tickets.filter(({ open }) => open).map(({ ticket, title }) => ({ no: ticket, title })),
    };
  },
});

const siteOf = (upgrade: SiteUpgrade): object => {
  const { site, customer, state, stage, window, task } = upgrade;
  return { site, customer, state, stage, window, manualStep: task, blockers: blockersOf(upgrade) };
};

export const getUpgrade = defineTool({
  name: 'get_upgrade',
  description:
    'Where an upgrade stands: its phase, waves, blockers, the sites that are not done, and who must act or sign.',
  input: { no: recordNumber('U-1001') },
  run: async (params, call) => {
    const [upgrade, { items, nextCursor }] = await Promise.all([
      call.api.get('/v1/upgrades/{no}', { params }),
      call.api.get('/v1/upgrades/{no}/sites', { params, query: { limit: 200 } }),
    ]);
    if (nextCursor) call.cut(`Only the first ${items.length} sites were considered.`);
    return {
      ...(await statusOf(call, upgrade)),
      release: upgrade.release,
      siteCountsWithoutStaging: upgrade.sites,
      waves: upgrade.waves.map(({ name, state, soakUntil, stopReason }) => ({
        name,
        state,
        soakUntil,
        stopReason,
      })),
      sitesNotDone: items.filter(({ state }) => state !== 'done').map(siteOf),
    };
  },
});
