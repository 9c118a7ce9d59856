import { existsSync, globSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { rootOf } from '@perennial/devstack/here';
import { expect, onTestFinished, test } from 'vitest';

const prose = (file: string): string => readFileSync(file, 'utf8').replace(/^ *```.*?^ *```$/gms, '');

/** As GitHub derives them from headings, without the suffix that a repeated heading gets. */
const anchorsOf = (file: string): string[] =>
  [...prose(file).matchAll(/^#+ (.*)$/gm)].map(([, heading = '']) =>
    heading
      .toLowerCase()
      .replace(/[^\p{L}\p{N} _-]/gu, '')
      .replaceAll(' ', '-'),
  );

const linksOf = (file: string): string[] =>
  [
    ...prose(file)
      .replace(/`[^`\n]*`/g, '')
      .matchAll(/\]\((?![a-z]+:)([^)\s]+)/g),
  ].map(([, link = '']) => link);

const isBroken = (from: string, link: string): boolean => {
  const [path, anchor] = decodeURI(link).split('#');
  const target = path ? join(dirname(from), path) : from;
  return !existsSync(target) || (anchor !== undefined && !anchorsOf(target).includes(anchor));
};

const brokenLinks = (file: string): string[] => linksOf(file).filter((link) => isBroken(file, link));

const root = rootOf();

test('every relative link and anchor of the README, the changelog and the manual resolves', () => {
  const pages = globSync(['README.md', 'CHANGELOG.md', 'workflows/README.md', 'docs/**/*.md'], { cwd: root });
  expect(pages).toContain('docs/zh-CN/README.md');
  expect(pages.flatMap((page) => brokenLinks(join(root, page)).map((link) => `${page}: ${link}`))).toEqual(
    [],
  );
});

test('every page and anchor that code or a deployment file names exists', () => {
  const files = globSync(
    [
      '.env.example',
      'biome.json',
      '{deploy,examples,packages,services,test,workflows}/**/*.{ts,tsx,mjs,yaml,yml,env,sh}',
    ],
    { cwd: root, exclude: (path) => ['node_modules', 'dist'].includes(basename(path)) },
  );
  const named = files.flatMap((file) =>
    [...readFileSync(join(root, file), 'utf8').matchAll(/(?<!\w\/)docs\/[\w/-]+\.md(#[\w-]+)?/g)].map(
      ([link]) => ({ file, link }),
    ),
  );
  expect(named.map(({ file }) => file)).toContain('deploy/monitoring/alerts.yml');
  expect(named.filter(({ link }) => isBroken(join(root, 'README.md'), link))).toEqual([]);
}, 60_000);

test('both indexes list every page, the Chinese one in Chinese where there is a translation', () => {
  const pagesIn = (folder: string): string[] =>
    globSync('**/*.md', { cwd: join(root, folder) }).filter((page) => !/^(README|zh-CN)/.test(page));
  const english = pagesIn('docs');
  const chinese = pagesIn('docs/zh-CN');
  const untranslated = english.filter((page) => !chinese.includes(page)).map((page) => `../${page}`);
  const unlisted = (index: string, pages: string[]): string[] => [
    ...new Set(pages).difference(new Set(linksOf(join(root, index)))),
  ];
  expect(chinese).toContain('operate/backup.md');
  expect(unlisted('docs/README.md', english)).toEqual([]);
  expect(unlisted('docs/zh-CN/README.md', [...chinese, ...untranslated])).toEqual([]);
});

test('a missing file or heading is reported', () => {
  const dir = mkdtempSync(join(tmpdir(), 'perennial-links-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const page = join(dir, 'a.md');
  const valid = '[a](a.md#one-up-and-down) [b](#时钟) [c](https://example.com) `[d](code.md)`';
  const broken = '![e](b.png) [`f`](a.md#two) [g](#comment)';
  writeFileSync(
    page,
    ['# One: `up` and down', '## 时钟', '```sh', '# comment', '```', valid, broken].join('\n'),
  );
  expect(brokenLinks(page)).toEqual(['b.png', 'a.md#two', '#comment']);
});
