/** One site is postponed, and another fails and is retried after the upgrade has closed. */
import { readFileSync } from 'node:fs';
import { systemPostgres } from '@perennial/connectors/testing/postgres';
import { systemActor } from '@perennial/domain/scope/rules';
import { openAside } from '@perennial/testkit/stack/aside';
import { expect, onTestFinished, test } from 'vitest';
import { parse } from 'yaml';
import { openWorld } from './data-loss/world.ts';
import { eventually } from './sites/platform.ts';

const plan = parse(readFileSync(new URL('data-loss/plan.yaml', import.meta.url), 'utf8'));
const tables = Array.from({ length: 12 }, (_, i) => `ledger_${i + 10}`);
const inEach = (sql: (table: string) => string): string => `psql -c "${tables.map(sql).join('; ')}"`;
const run = `while test -e hold; do sleep 1; done
psql -c "ALTER TABLE stock ADD expiry date"
test ! -e broken || ${inEach((table) => `DELETE FROM ${table}`)}`;

test.skipIf(!systemPostgres)(
  'customers hear of each new time, and the report has every attempt',
  { timeout: 900_000 },
  async () => {
    const closing = [];
    onTestFinished(async () => {
      for (const close of closing.reverse()) await close();
    }, 120_000);
    const sites = ['a-fails', 'b-later', 'c-plain'];
    const { call, cli, sh, start, stack } = await openWorld(['m-stg', ...sites], closing);
    const { store, close } = await openAside(stack);
    closing.push(close);
    const title = { zh: '第二版', en: 'Second version' };
    await call('POST', '/v1/releases', {
      ...plan.release,
      kind: 'feature',
      title,
      notes: title,
      from: '1.0.0',
    });
    await sh('a-fails', `touch hold broken; ${inEach((table) => `CREATE TABLE ${table} AS TABLE stock`)}`);
    const { no, get, reaches } = await start({
      ...plan,
      select: { sites },
      waves: sites.map((name) => ({ name, take: { sites: [name] }, maxFailed: 1 })),
      data: { engine: 'postgresql', folders: ['files'] },
      recipe: {
        drain: plan.recipe.drain,
        apply: plan.recipe.apply,
        migrate: [{ id: 'schema', run, timeoutMs: '5m' }],
      },
      invariants: [],
      soakMs: undefined,
    });
    const postpone = (until: string) =>
      cli('upgrade', 'postpone', no, '--site', 'b-later', '--until', until, '--reason', 'unpaid');

    await reaches('a-fails', { state: 'running' });
    await postpone('+7d');
    expect(await cli('upgrade', 'show', no)).toContain('b-later: postponed to');
    await sh('a-fails', 'rm hold');
    await eventually(() => get()).toMatchObject({ blockers: [{ finding: 'pilot' }] });
    await cli('upgrade', 'accept', no, '--finding', 'pilot', '--reason', 'only this site is broken');
    await reaches('m-stg', { state: 'done' });
    expect(await sh('m-stg', 'cat VERSION ../b-later/VERSION ../c-plain/VERSION')).toBe(
      '2.0.0\n1.0.0\n2.0.0',
    );
    await postpone('+0m');
    await eventually(() => get()).toMatchObject({ state: 'closed', sites: { 'done': 2, 'rolled-back': 1 } });
    await sh('a-fails', 'rm broken');
    await cli('upgrade', 'retry', no, '--site', 'a-fails');
    await reaches('a-fails', { state: 'done' });

    const { reported, rehearsal, staging, endedAt } = await get('/report');
    const [first, second] = reported[0].attempts;
    expect([first, second]).toMatchObject([{ outcome: 'rolled-back', cause: 'gate' }, { outcome: 'done' }]);
    expect(first.downtimeMs + second.downtimeMs).toBe(reported[0].downtimeMs);
    expect(Date.parse(endedAt)).toBeGreaterThanOrEqual(Date.parse(second.startedAt) + second.downtimeMs);
    expect([rehearsal, staging]).toMatchObject([{ rollback: { cause: 'rehearsed' } }, { version: '2.0.0' }]);
    const printed = await cli('upgrade', 'report', no);
    const scope = { tenant: 'demo-vendor', actor: systemActor, requestId: 'test' };
    const { items } = await store.deliveries.list(scope, { about: no, limit: 200 });
    for (const table of tables) expect(printed).toMatch(new RegExp(`Attempts at a-fails.*${table}`, 's'));
    const mails = items.filter(({ event }) => event === 'change-notice');
    const slots = new Set(mails.flatMap(({ id }) => /\w+-slot-\d+/.exec(id) ?? []));
    expect([...slots].map((id) => id.split('-')[0]).sort()).toEqual(['postponed', 'postponed', 'retried']);
    expect(JSON.stringify(mails)).not.toMatch(/unpaid|ledger|site\.data/);

    await cli('upgrade', 'rollback', no, '--site', 'm-stg', '--reason', 'to rehearse again');
    await reaches('m-stg', { state: 'rolled-back' });
    expect(await sh('m-stg', 'cat VERSION')).toBe('1.0.0');
  },
);
