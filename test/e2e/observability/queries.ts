import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { rootOf } from '@perennial/devstack/here';
import { parse } from 'yaml';

export const folder = join(rootOf(), 'deploy/monitoring');
export const read = (name: string) => parse(readFileSync(join(folder, name), 'utf8'));

export const alerts = read('alerts.yml').groups.flatMap(({ rules }) => rules);

export const dashboardQueries: string[] = read('dashboard.json')
  .panels.flatMap(({ targets = [] }) => targets)
  .map(({ expr }) => expr.replaceAll('$__rate_interval', '1m'));

/** What is left of a query without its labels, durations, functions and keywords. */
export const metricsIn = (query: string): string[] =>
  query
    .replace(/\{[^}]*\}|\[\w+\]|\b(by|on) \([^)]*\)|offset \w+/g, ' ')
    .replace(/\b(and|or)\b/g, ' ')
    .replace(/\w+\s*\(/g, ' ')
    .match(/\b[a-z_]\w*/g) ?? [];

/** The labels that a query filters or groups by. */
export const labelsIn = (query: string): string[] => [
  ...[...query.matchAll(/(\w+)(?:=~?|![=~])"/g)].map(([, name]) => name),
  ...[...query.matchAll(/\bby \(([^)]*)\)/g)].flatMap(([, names]) => names.split(', ')),
];
