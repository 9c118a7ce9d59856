/** Old tickets come in by the command line, are worked on and found, and go out again. */

import { execFile } from 'node:child_process';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { cliPath } from '@perennial/testkit/programs';
import { afterAll, expect, test, vi } from 'vitest';
import { sharedStack } from './stack.ts';

const dir = await mkdtemp(join(tmpdir(), 'import-journey-'));
afterAll(() => rm(dir, { recursive: true }));

const perennial = async (...args: string[]): Promise<{ code: unknown; out: string }> => {
  const { intake, keys } = (await sharedStack()).ready;
  const all = [cliPath, ...args, '--intake', intake, '--key', keys?.lead ?? '', '--lang', 'en'];
  return new Promise((resolve) =>
    execFile(process.execPath, all, { cwd: dir }, (error, out) => resolve({ code: error?.code ?? 0, out })),
  );
};

test('tickets are imported, continued, found and exported with their files', async () => {
  const rows = [
    '单号,标题,状态,优先级,创建时间,处理记录,附件',
    'OLD-1,灭菌批记录缺页,已关闭,高,2021/3/4 9:30,已补打 MJ20210304K9,scan.txt',
    'OLD-2,留样台账导不出,处理中,低,2021/3/5 9:30,已收到日志,',
    'OLD-3,日期有误,已关闭,低,2021/2/30,,',
  ];
  await Promise.all([
    writeFile(join(dir, 'old.csv'), rows.join('\r\n')),
    writeFile(join(dir, 'scan.txt'), '第 3 页'),
  ]);
  const command = ['import', 'tickets', 'old.csv', '--site', 'acme-shanghai', '--module', 'inventory'];
  const first = await perennial(...command);
  expect(first.code).toBe(1);
  expect(first.out).toContain('old.csv:4 /openedAt 创建时间: "2021/2/30" is not a valid date');
  expect(first.out).toContain('Imported: 2 (1 closed, 1 open). Already imported: 0. Failed: 1.');
  expect(JSON.parse((await perennial(...command, '--json')).out)).toMatchObject({
    imported: 0,
    existing: 2,
    errors: [{ line: 4 }],
  });

  const [{ no }] = JSON.parse((await perennial('search', 'OLD-2', '--json')).out).items;
  const { intake, keys } = (await sharedStack()).ready;
  const headers = { 'Authorization': `Bearer ${keys?.lead}`, 'Content-Type': 'application/json' };
  const post = (command: string, body: object) =>
    fetch(`${intake}/v1/tickets/${no}/${command}`, { method: 'POST', headers, body: JSON.stringify(body) });
  await vi.waitFor(
    async () => expect((await post('updates', { text: '已更换导出组件，请验证' })).status).toBe(200),
    60_000,
  );
  const raised = JSON.parse(await (await post('priority', { level: 'P1', reason: '审计在即' })).text());
  expect(raised.clocks.map(({ state }: { state: string }) => state)).not.toContain('breached');
  expect((await perennial('search', '导出组件')).out).toMatch(
    new RegExp(`${no} +留样台账导不出 +已更换导出组件，请验证`),
  );

  expect((await perennial('export', 'tickets', '--out', 'all.ndjson')).code).toBe(0);
  const lines = (await readFile(join(dir, 'all.ndjson'), 'utf8')).trim().split('\n');
  const { messages } = lines.map((line) => JSON.parse(line)).find(({ id }) => id === 'OLD-1');
  expect(messages).toMatchObject([
    { visibility: 'internal', text: '已补打 MJ20210304K9' },
    { attachments: [{ name: 'scan.txt' }] },
  ]);
  expect(await readFile(join(dir, messages[1].attachments[0].path), 'utf8')).toBe('第 3 页');
  expect(JSON.parse((await perennial('import', 'tickets', 'all.ndjson', '--json')).out)).toMatchObject({
    existing: lines.length,
    failed: 0,
  });
});
