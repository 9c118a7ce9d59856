import { expect, test } from 'vitest';
import { checkFile } from './imports.ts';
import { labelFaults } from './labels.ts';
import { testOnlyFiles } from './test-only.ts';

const features = { name: 'features', dir: 'packages/features', dependencies: [], devDependencies: [] };
const rulesBrokenBy = (file, source) =>
  checkFile(features, `packages/features/src/visit/${file}`, source).map(({ rule }) => rule);

test.each([
  ['const handle = (c) => c.json({ items });', /respond\(\)/],
  ['const handle = () => Response.json({ items });', /respond\(\)/],
  ["const zone = site.timeZone ?? 'Asia/Shanghai';", /defaultTimeZone/],
  ["const day = new Intl.DateTimeFormat('en').format(at);", /format\/time/],
  ["const time = iso.slice(0, 16).replace('T', ' ');", /format\/time/],
  ["const fee = n.toLocaleString('en', { style: 'currency', currency });", /format\/money/],
  ['const minutes = Math.floor(seconds / 60) % 60;', /format\/duration/],
  ["const label = locale === 'en' ? name : nameZh;", /format\/name/],
  ['const pause = Math.min(60_000, 500 * 2 ** attempts);', /backOffMs/],
  ['const bare = sql.replaceAll(/--[^\\n]*/g, "");', /lexSql/],
  ['const query = useInfiniteQuery(options);', /usePagedList/],
  ["postDynamicForm('/v1/visits', { body });", /FieldOf/],
  ['await channel.deliver(message);', /notify\(\)/],
  ['const all = rows.tickets.find({ customer });', /ticket\/readers/],
  ['const stream = rows.jobs.watch([]);', /wakeUps/],
])('rejects %s', (source, rule) => {
  expect(rulesBrokenBy('api.ts', source)).toEqual([expect.stringMatching(rule)]);
  expect(rulesBrokenBy('api.test.ts', source)).toEqual([]);
  expect(rulesBrokenBy('api.ts', `// ${source}`)).toEqual([]);
});

test('rejects a file of the product that only a test imports', () => {
  const sources = new Map([
    ['packages/features/src/a.ts', ''],
    ['packages/features/src/b.ts', ''],
    ['packages/features/src/a.test.ts', "import './a.ts'; import './b.ts';"],
    ['services/intake/src/app.ts', "import { b } from '@perennial/features/b';"],
  ]);
  expect(testOnlyFiles([features], sources).map(({ where }) => where)).toEqual([
    'packages/features/src/a.ts',
  ]);
});

test('rejects a second Chinese text for a phrase, but not for a word', () => {
  const texts = [
    ['No sites yet', '暂无站点'],
    ['No sites yet', '还没有站点'],
    ['Open', '打开'],
    ['Open', '未关闭'],
  ];
  const labels = texts.map(([english, chinese]) => ({ where: 'zh-CN.ts', english, chinese }));
  expect(labelFaults(labels).map(({ what }) => what)).toEqual(['translates "No sites yet" as 还没有站点']);
});
