/** On the screens, one English phrase has one Chinese text. */
import { globSync } from 'node:fs';
import { join } from 'node:path';
import type { Violation } from './imports.ts';

export type Label = { where: string; english: string; chinese: string };

/** One or two words often have several meanings, as "Open" and "Review due" do. */
const minWords = 3;

/** The same words, for different things. */
const homonyms = [
  'Mark as read',
  'Not checked yet',
  'Nothing is open.',
  'On behalf of',
  'Open a ticket',
  'Reported by {name}',
  'Request the signature',
  'Review and confirm',
  'Review and sign',
  'See the request',
  'What should change?',
  'What was done',
];

export const labelFaults = (labels: readonly Label[]): Violation[] =>
  [...Map.groupBy(labels, ({ english }) => english)].flatMap(([english, [first, ...others]]) =>
    english.split(' ').length < minWords || homonyms.includes(english)
      ? []
      : others
          .filter(({ chinese }) => chinese !== first?.chinese)
          .map(({ where, chinese }) => ({
            where,
            what: `translates "${english}" as ${chinese}`,
            rule: `${first?.where} has ${first?.chinese}; use the same words`,
          })),
  );

/** Without the texts of reports and findings, which signatures and hashes cover. */
const catalogues = [
  'packages/messages/src/en/{cli,console,pages,labels,mail}/*.ts',
  'packages/features/src/*/*/messages/**/en.ts',
];

/** Every text in a module's exports, by its path of keys. The modules differ only in the name of their export. */
const textsIn = (value: unknown, path = ''): [string, string][] =>
  typeof value === 'string'
    ? [[path, value]]
    : Object.entries(value ?? {}).flatMap(([key, inner]) =>
        textsIn(inner, `${path}/${key.replace(/^(en|zhCN)$/, '')}`),
      );

export const labelsOf = async (root: string): Promise<Label[]> => {
  const labels: Label[] = [];
  for (const file of globSync(catalogues, { cwd: root }).filter((one) => !one.endsWith('index.ts'))) {
    const where = file.replace(/\/en\b/, '/zh-CN');
    const translated = new Map(textsIn(await import(join(root, where))));
    for (const [key, english] of textsIn(await import(join(root, file)))) {
      const chinese = translated.get(key);
      if (chinese !== undefined && !key.startsWith('/help')) labels.push({ where, english, chinese });
    }
  }
  return labels;
};
