import { expect, test } from 'vitest';
import { metrics } from './dictionary.ts';
import { metricIds } from './rules.ts';

const entries = metricIds.map((id) => [id, metrics[id]] as const);

test.each(entries)('%s is named, defined and reckoned in both languages', (_, metric) => {
  for (const { zh, en } of [metric.name, metric.definition, metric.formula, metric.source]) {
    expect(zh).toMatch(/\p{Script=Han}/u);
    expect(en).not.toMatch(/\p{Script=Han}/u);
    expect(en.trim()).not.toBe('');
  }
});

test('no two metrics have one name', () => {
  for (const lang of ['zh', 'en'] as const) {
    const names = entries.map(([, { name }]) => name[lang]);
    expect(new Set(names).size).toBe(names.length);
  }
});
