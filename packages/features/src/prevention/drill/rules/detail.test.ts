import { expect, test } from 'vitest';
import { drillChecks } from './checks.ts';
import { detailIn, unconfirmedIn } from './detail.ts';

const plan = {
  checks: [{ id: 'a', name: 'A', query: 'SELECT 1' }],
  compares: {},
  limitMinutes: 1,
  scratch: '/s',
};

test.each([{ stanza: 'erp' }, { engine: 'mysql', restore: { kind: 'mysqldump', files: '*' } }])(
  'every verdict of the scripts for %j has Chinese',
  (kind) => {
    const scripts = drillChecks({ ...plan, ...kind }).map(({ probe }) => probe.script);
    const verdicts = [...scripts.join('\n').matchAll(/\b(?:cannot|failed) (?:'([^'\n]+)'|"([^"\n]+)")/g)]
      .map(([, plain, expanded]) => plain ?? expanded.replace(/\$\([^)]*\)|\$\w+/g, 'x'))
      .filter((line) => line !== 'x');
    expect(verdicts.length).toBeGreaterThan(15);
    expect(verdicts.filter((line) => /[a-z]{2,} [a-z]{2,}/.test(detailIn('zh-CN', line)))).toEqual([]);
  },
);

test('a comparison is translated, and its names stay', () => {
  const detail = `Found in the copy: 0 tables and 2 files.
Not compared, because it could not be read at the site (3): the database,database erp,the site's list, which is too long
Missing from the backup (1): erp.log`;
  expect(detailIn('en', detail)).toBe(detail);
  expect(detailIn('zh-CN', detail)).toBe(`副本中找到 0 张表、2 个文件。
在站点无法读取，未比对（3 项）：生产数据库,数据库 erp,站点清单（过长）
备份中缺少（1 项）：erp.log`);
  expect(unconfirmedIn('zh-CN', [{ phase: 'compare', detail }])).toBe(
    '生产数据库,数据库 erp,站点清单（过长）',
  );
});
