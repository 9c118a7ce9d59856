/** What a project manager reads in Temporal UI, for every type of workflow. */

import { aPlan } from '@perennial/domain/delivery/upgrade/testing/a-plan';
import { type Display, defaultDisplay } from '@perennial/domain/platform/flow/display/rules';
import { awkwardTexts, controlsIn } from '@perennial/testkit/awkward-text';
import { expect, test } from 'vitest';
import { currentDetails as copyDetails } from '../../delivery/copy-table/details.ts';
import { currentDetails as migrationDetails } from '../../delivery/migration/details.ts';
import { play as playMigration } from '../../delivery/migration/testing/play.ts';
import { currentDetails as upgradeDetails } from '../../delivery/upgrade/details.ts';
import { playFleet } from '../../delivery/upgrade/testing/fleet.ts';
import { initialState as beginWave } from '../../delivery/wave/apply.ts';
import { currentDetails as waveDetails } from '../../delivery/wave/details.ts';
import { currentDetails as ticketDetails } from '../../desk/ticket/details.ts';
import { play as playTicket } from '../../desk/ticket/testing/play.ts';
import { currentDetails as approvalDetails } from '../approval/details.ts';
import { aSignature, play as playApproval } from '../approval/testing/play.ts';
import { deadlineName } from './deadline-name.ts';
import { detailsWriter } from './details.ts';

const english: Display = { locale: 'en', offsets: [[0, 3_600_000]] };
const rowsOf = (details: string): Record<string, string> =>
  Object.fromEntries(
    [...details.matchAll(/^- ((?:时限：)?.+?)(?:: |：)(.+)$/gm)].map(([, name, value]) => [name, value]),
  );

test("a ticket is described in the vendor's language and time zone", () => {
  const record = playTicket().record();
  const [zh, en] = [ticketDetails(record, defaultDisplay), ticketDetails(record, english)];
  expect(zh.split('\n')[0]).toBe(`**${record.no} · ${record.level} · ${record.customer} · ${record.title}**`);
  expect(rowsOf(zh)).toMatchObject({ '更新时间': '2026-01-05 09:00:00 (UTC+08:00)', '状态': '新建' });
  expect(rowsOf(zh)['时限：首次响应']).toMatch(/^截止 2026-01-05 .* \(UTC\+08:00\)$/);
  expect(rowsOf(en)).toMatchObject({ 'As of': '2026-01-05 02:00:00 (UTC+01:00)', 'State': 'New' });
});

test('a rejected approval waits for nobody', () => {
  const game = playApproval();
  expect(rowsOf(approvalDetails(game.record(), english))).toHaveProperty('Awaiting');
  game.sign(aSignature('lei', { verdict: 'reject', reason: 'too risky' }));
  const rows = rowsOf(approvalDetails(game.record(), english));
  expect(rows).toMatchObject({ State: 'Rejected', Lead: expect.stringContaining('rejected by lei') });
  expect(Object.keys(rows).filter((name) => ['Awaiting', 'Next'].includes(name))).toEqual([]);
});

const unfinished = /executing|in progress|due |until|behind|since|- Next|Blockers|must/;

test('a closed migration shows nothing as pending', () => {
  const game = playMigration().through('hypercare');
  expect(migrationDetails(game.state(), game.now(), english)).toMatch(/Hypercare, since .*, due /);
  game.through('end');
  const details = migrationDetails(game.state(), game.now(), english);
  expect(rowsOf(details)).toMatchObject({
    State: 'Completed',
    Approval: expect.stringContaining('Approved'),
  });
  expect(details).not.toMatch(unfinished);
});

test('a migration that was rolled back says so', () => {
  const game = playMigration().through('hypercare');
  game.say('rollback', { reason: 'prices are wrong' });
  expect(rowsOf(migrationDetails(game.state(), game.now(), english)).Rollback).toBe(
    'in progress: prices are wrong',
  );
  game.settle();
  expect(migrationDetails(game.state(), game.now(), english)).not.toMatch(unfinished);
  expect(rowsOf(migrationDetails(game.state(), game.now(), defaultDisplay))).toMatchObject({
    '状态': '已回退',
    '回退': '已完成：prices are wrong',
  });
});

test("a closed upgrade counts a single site's rollback", () => {
  const waves = [
    { name: 'canary', take: { count: 1 }, soakMs: 3_600_000 },
    { name: 'rest', take: { rest: true } },
  ] as const;
  const sites = ['a', 'b'].map((id) => ({ id, ring: 'general' }) as const);
  const fleet = playFleet({ plan: aPlan({ waves: [...waves] }), sites, at: Date.UTC(2026, 10, 2, 1) });
  fleet.say('start', {});
  fleet.go(() => fleet.record().waves[0]?.state === 'soaking');
  fleet.sayTo('a', 'rollback', { reason: 'prices are wrong' });
  fleet.go();
  expect(rowsOf(upgradeDetails(fleet.state(), fleet.now(), english))['An engineer must act']).toContain(
    'a: prices are wrong',
  );
  fleet.say('accept', { finding: 'pilot', reason: 'only this customer has such prices' });
  fleet.go();
  const details = upgradeDetails(fleet.state(), fleet.now(), english);
  expect(rowsOf(details)).toMatchObject({
    State: 'Completed',
    Sites: '1 of 2 upgraded, 1 rolled back',
    Rollback: '1 site rolled back',
    Approval: expect.stringMatching(/: Approved and executed$/),
  });
  expect(details.replace('Notice period until', '')).not.toMatch(unfinished);
});

test('a wave of an aborted upgrade is not running', () => {
  const wave = { number: 1, name: 'canary', parallel: 1, soakMs: 0, maxFailed: 0 };
  const state = beginWave(
    { tenant: 'v', upgrade: 'U-1', wave, sites: ['a'], parent: { workflowId: 'u' } },
    0,
  );
  expect(rowsOf(waveDetails('U-1', state, english)).State).toBe('Running');
  expect(rowsOf(waveDetails('U-1', { ...state, closed: true }, english)).State).toBe('Aborted');
});

test('a table that was copied is not paused', () => {
  const status = { paused: true, counts: { read: 3, written: 2, quarantined: 1, merged: 0 } };
  const rowsIn = (state: 'copying' | 'copied') =>
    rowsOf(copyDetails({ no: 'M-1', load: 'load', table: 'item' }, { ...status, state }, 0, defaultDisplay));
  expect(rowsIn('copying').状态).toBe('已暂停');
  expect(rowsIn('copied')).toMatchObject({ '状态': '已载入', '行': '读取 3，写入 2，隔离 1，合并 0' });
});

test('a phase without planned time is neither due nor late', () => {
  const clock = { startedAt: 0, pausedMs: 0, lateAt: 0 };
  const { phase } = detailsWriter(english);
  expect(phase('notice', { ...clock, plannedMs: 0 }, {})[1]).toBe(
    'notice, since 1970-01-01 01:00:00 (UTC+01:00)',
  );
  expect(phase('notice', { ...clock, plannedMs: 1 }, {})[1]).toMatch(/, due .*, Overdue$/);
});

test.each([
  ['response due', '首次响应：到期'],
  ['load: warn at 80 %', '载入：用时达 80% 时预警'],
  ['canary has soaked', 'canary：观察期结束'],
  ['window opens', '维护窗口开启'],
  ['constructor due', 'constructor：到期'],
])('the timer "%s" has a Chinese name', (label, name) => {
  expect([deadlineName(label, defaultDisplay), deadlineName(label, english)]).toEqual([name, label]);
});

test.each(awkwardTexts)('$name adds no line to the details', ({ text }) => {
  const details = detailsWriter(english).render([text], [[text, text]], 0);
  expect(controlsIn(details)).toEqual([]);
  expect(details.split('\n').map((line) => line.slice(0, 2))).toEqual(['**', '', '- ', '- ']);
});

const firstRows = (details: string): string => details.split('\n').slice(2, 6).join('\n');

test('a ticket leads with who must do what by when', () => {
  expect(firstRows(ticketDetails(playTicket().record(), english))).toMatch(
    /^- State: New\n- .* must act: ..due 2026-01-05 .*\n- Next: /,
  );
});

test('a migration leads with downtime, progress, tasks and the next phase', () => {
  const game = playMigration();
  const seen: string[] = [];
  game.through('hypercare', () => void seen.push(firstRows(migrationDetails(game.state(), 0, english))));
  expect(seen[0]).toMatch(/^- Offline: no site\n- Tables: .*\n- To do: nothing\n- Next: /);
  expect(seen).toContainEqual(expect.stringMatching(/^- \S+ is offline: ..since .*, due back by /));
  expect(firstRows(migrationDetails(game.state(), 0, english))).toMatch(/^- Offline: no site/);
});

test('a migration labels a rehearsal’s figures, and names the roles that have yet to sign', () => {
  const game = playMigration().through('approval');
  const no = game.record().approvals[0]?.no ?? '';
  game.dispatch({ type: 'signers', missing: { no, roles: ['customer-owner'] } });
  expect(migrationDetails(game.state(), 0, english)).toMatch(
    /^- Tables \\?\(rehearsal.*^- Customer.*owner must sign: .*^- Rows \\?\(rehearsal/ms,
  );
  expect(migrationDetails(game.state(), 0, defaultDisplay)).toMatch(
    /表（演练）.*须由客户负责人签署.*行（演练）/s,
  );
  expect(migrationDetails(game.through('go-no-go').state(), 0, english)).not.toContain('(rehearsal');
});
