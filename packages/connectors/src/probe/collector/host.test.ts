import { appendFileSync, mkdtempSync, rmSync, truncateSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { probeResult } from '@perennial/domain/prevention/probe/schema';
import { afterAll, expect, test } from 'vitest';
import { journalTarget } from '../../upgrade/journal/open.ts';
import { localShell } from '../../upgrade/shell/local.ts';
import { runProbe } from '../run.ts';
import { collectDisk } from './host.ts';

const folder = mkdtempSync(join(tmpdir(), 'perennial-collector-'));
afterAll(() => rmSync(folder, { recursive: true }));

const utcOffsetMs = 8 * 3_600_000;
const collect = async (probe) => {
  const openTarget = async () => journalTarget(localShell(), { folder, env: {}, secrets: ['hunter22'] });
  const inputs = [JSON.stringify({ utcOffsetMs, version: '1.2.0' })];
  return probeResult.parse(await runProbe({ how: 'collector', ...probe }, { openTarget }, { inputs }))
    .collected;
};
const log = (path) => collect({ kind: 'log', path });
const now = Math.floor(Date.now() / 1_000) * 1_000;
const stamp = (at, offset = utcOffsetMs) =>
  new Date(at + offset).toISOString().slice(0, 19).replace('T', ' ');
const write = (name, text, ageS = 0) => {
  writeFileSync(join(folder, name), text);
  utimesSync(join(folder, name), now / 1_000 - ageS, now / 1_000 - ageS);
};

test('the newest dated file is decoded from GBK and masked, and only recent errors count', async () => {
  write('erp log-1.log', `${stamp(now)} ERROR yesterday\n`, 86_400);
  const lines = `${stamp(now - 7_200_000)} ERROR old\n${stamp(now - 60_000)} ERROR \xb9\xfd\xd5\xcb hunter22 update lot set a='x\nPRIVATE'\n`;
  write('erp log-2.log', Buffer.from(lines, 'latin1'));
  const { anomalies, output } = await log('erp log-*.log');
  expect(anomalies).toMatchObject([
    { count: 1, since: now - 60_000, detail: expect.stringContaining('过账 *** update lot set a=?') },
  ]);
  expect(output).not.toMatch(/yesterday|PRIVATE/);
});

test.each([
  [0, ''],
  [utcOffsetMs, '+08:00'],
  [utcOffsetMs, '.123 +08'],
])('a log that was just rotated is read, at offset %i%s', async (offset, zone) => {
  write('app.log.1', `${stamp(now - 9_000, offset)}${zone} ERROR before\n`, 9);
  write('app.log', '');
  expect((await log('app.log')).anomalies).toMatchObject([{ count: 1, since: now - 9_000 }]);
});

test('a gigabyte in one line is left out, and what follows it is read', async () => {
  write('huge.log', '');
  truncateSync(join(folder, 'huge.log'), 2 ** 30);
  appendFileSync(join(folder, 'huge.log'), 'PRIVATE');
  expect(await log('huge.log')).toMatchObject({
    gap: 'longLine',
    output: expect.not.stringContaining('PRIVATE'),
  });
  appendFileSync(join(folder, 'huge.log'), `\nPRIVATE')\n${stamp(now)} ERROR after\n`);
  expect((await log('huge.log')).output).toBe(`==> ./huge.log <==\n${stamp(now)} ERROR after`);
});

test('a log without times keeps its errors, whatever is masked before them', async () => {
  write('plain.log', 'posting, args: PRIVATE\nposting: ERROR no stock\n');
  expect(await log('plain.log')).toMatchObject({
    anomalies: [{ count: 1 }],
    output: expect.not.stringContaining('PRIVATE'),
  });
});

test('a path is never run, and what is missing or fails says so', async () => {
  write('there.log', 'x');
  expect((await log('$(echo there).log')).gap).toBe('noFile');
  expect(await collect({ kind: 'disk', paths: ['.', 'gone'] })).toMatchObject({
    gap: 'failed',
    output: expect.stringContaining('%'),
  });
  expect((await collect({ kind: 'version', script: 'echo 1.2.0; exit 1' })).gap).toBe('failed');
});

test('another version and a full disk are findings', async () => {
  expect((await collect({ kind: 'version', script: 'echo 1.2.0' })).anomalies).toEqual([]);
  expect((await collect({ kind: 'version', script: 'echo 1.3.0' })).anomalies).toEqual([
    { kind: 'version', detail: '1.3.0 ≠ 1.2.0' },
  ]);
  const run = async () => ({
    exitCode: 0,
    stderr: '',
    stdout: 'a 9G 8G 1G 89% /\nb 9G 9G 0 97% /old files\n',
  });
  expect((await collectDisk({ run, redact: String }, ['.'])).anomalies).toEqual([
    { kind: 'disk', count: 97, detail: '/old files' },
  ]);
});
