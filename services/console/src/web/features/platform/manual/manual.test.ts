import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { linksAmong } from './links.ts';
import { manualPageFor, screenPages } from './screens.ts';
import { searchSections, sectionsOf } from './sections.ts';

const web = join(import.meta.dirname, '../../..');
const docs = join(web, '../../../../docs');
const read = (file) => readFileSync(join(docs, file), 'utf8');
const files = globSync('**/*.md', { cwd: docs });
const fileUrls = new Map(globSync('**/*.{md,png}', { cwd: docs }).map((file) => [file, `/static/${file}`]));
const { allPages, fileOf, targetOf } = linksAmong(fileUrls);
const sections = new Map(files.map((file) => [file, sectionsOf(file, read(file))]));

test('every route has a page of the manual, which exists in both languages', () => {
  const routes = globSync(['app/router.tsx', '**/*routes.ts'], { cwd: web }).flatMap((file) =>
    [...readFileSync(join(web, file), 'utf8').matchAll(/'(\/[^'?]*)'/g)].map(([, path]) => path),
  );
  expect(routes).toEqual(expect.arrayContaining(['/', '/knowledge/$no', '/statements/$id']));
  expect(routes.filter((pathname) => !manualPageFor({ pathname, isCustomer: false }))).toEqual([]);
  const needed = [...Object.values(screenPages), 'start/portal'].flatMap((page) => [
    `${page}.md`,
    `zh-CN/${page}.md`,
  ]);
  expect(needed.filter((file) => !fileUrls.has(file))).toEqual([]);
});

test.each([
  ['/prevention', 'drills', false, 'prevention/disaster-recovery'],
  ['/tickets/T-1001', undefined, true, 'start/portal'],
  ['/approvals/C-1.change.1', undefined, true, 'start/signing'],
  ['/unknown', undefined, false, undefined],
])('%s, tab %s, customer %s: %s', (pathname, tab, isCustomer, page) => {
  expect(manualPageFor({ pathname, tab, isCustomer })).toBe(page);
});

test.each(['en', 'zh-CN'])(
  'every link and picture within the manual resolves for a reader of %s',
  (locale) => {
    const links = files.flatMap((file) =>
      [
        ...read(file)
          .replace(/```.*?```|`[^`\n]*`/gs, '')
          .matchAll(/\]\((?![a-z]+:)([^)\s]+)/g),
      ]
        .map(([, href]) => ({ file, href }))
        .filter(({ href }) => !join(file, '..', href).startsWith('..')),
    );
    const resolves = ({ file, href }) => {
      const target = targetOf(file, href, locale);
      if (!target?.hash) return target !== undefined;
      return sections
        .get(fileOf(target.page, target.in ?? locale))
        .some(({ anchor }) => anchor === target.hash);
    };
    expect(links.length).toBeGreaterThan(500);
    expect(links.filter((link) => !resolves(link))).toEqual([]);
  },
);

test('a link keeps the reader’s language, and one that leaves the manual has no target', () => {
  const from = 'develop/architecture.md';
  expect(targetOf(from, '../operate/backup.md', 'zh-CN')).toEqual({ page: 'operate/backup', hash: '' });
  expect(targetOf(from, '../../README.md', 'en')).toBeUndefined();
  expect(fileOf('develop/architecture', 'zh-CN')).toBe(from);
});

const search = (locale, query) =>
  searchSections(
    allPages.flatMap((page) => sections.get(fileOf(page, locale))),
    query,
  );

test.each([
  ['zh-CN', '忘记密码', 'zh-CN/start/users-and-roles.md'],
  ['zh-CN', '轮换密钥', 'zh-CN/operate/key-rotation.md'],
  ['zh-CN', 'ＤＥＡＤ_mans_switch_url', 'zh-CN/operate/observability.md'],
  ['zh-CN', '怎么回滚', 'zh-CN/delivery/rollbacks.md'],
  ['en', 'Rotation key', 'operate/key-rotation.md'],
])('in %s, %s finds %s among the first five', (locale, query, file) => {
  expect(
    search(locale, query)
      .slice(0, 5)
      .map(({ page }) => page),
  ).toContain(file);
});

test.each([' ', '.*', 'backup xyzzy'])('"%s" finds nothing', (query) => {
  expect(search('en', query)).toEqual([]);
});
