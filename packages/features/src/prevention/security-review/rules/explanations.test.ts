import { localizeFindings } from '@perennial/messages/findings';
import { expect, test } from 'vitest';
import { backupEncryption, queriesOf, readFindings, withErpAccounts } from './checks.ts';

const inChinese = (check) => localizeFindings({ checks: [check] }, 'zh-CN').checks[0];
const answering = (rows) => ({ outcome: 'ok', rows, evidence: '' });

test.each(['postgres', 'mysql'])(
  'every whole sentence in the default queries for %s has Chinese',
  (engine) => {
    const sql = queriesOf({ engine })
      .map(({ query }) => query)
      .join('\n');
    const literals = [...sql.matchAll(/'((?:[^']|'')*)'(?=( \|\||,)?)/g)];
    const sentences = literals.filter(
      ([, text, joined]) => /^[A-Za-z]+ [a-z_]+.*[a-zS.]$/.test(text) && !joined,
    );
    expect(sentences.length).toBeGreaterThan(3);
    for (const [, detail] of sentences)
      expect(inChinese({ findings: [{ detail }] }).findings[0].detail, detail).toMatch(/\p{sc=Han}/u);
  },
);

test('explanations with values are translated one by one, and the values stay', () => {
  const found = readFindings(
    { id: 'shared-accounts' },
    answering([
      ['app', 'in use from 3 addresses'],
      [null, "The server keeps no time of last login for erp,mes. Query the ERP's own login table."],
      [null, 'Role a or b does not exist.'],
    ]),
  );
  const accounts = { ...answering([['admin', '']]), columns: ['login', 'person'] };
  expect(inChinese(withErpAccounts(found, { accounts: 'SELECT' }, accounts))).toMatchObject({
    findings: [{ detail: 'ERP 账号：使用通用名称，没有对应的人员' }, { detail: '正在 3 个地址上使用' }],
    unknown: expect.stringMatching(/^数据库不记录 erp,mes 的.*\n角色 a or b 不存在。$/),
  });
  expect(inChinese(backupEncryption(undefined)).unknown).toBe('备份报告均未说明是否加密。');
});
