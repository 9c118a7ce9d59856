import { expect, test } from 'vitest';
import { checkFile } from './imports.ts';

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
])('rejects %s', (source, rule) => {
  expect(rulesBrokenBy('api.ts', source)).toEqual([expect.stringMatching(rule)]);
  expect(rulesBrokenBy('api.test.ts', source)).toEqual([]);
  expect(rulesBrokenBy('api.ts', `// ${source}`)).toEqual([]);
});
