/** A site whose database is queried from this process, as the worker would. */
import { readFileSync } from 'node:fs';
import { runBatch } from '@perennial/connectors/gateway/batch';
import { figuresAt, settingOf } from '@perennial/features/prevention/bi/actions/query';
import { tryMapping } from '@perennial/features/prevention/bi/actions/try-mapping';
import { readMapping } from '@perennial/features/prevention/bi/rules/mapping';
import { parse } from 'yaml';

export const demoMapping = readFileSync(
  new URL('../../../../../packages/cli/examples/metric-mapping.yaml', import.meta.url),
  'utf8',
);

export const mappingOf = (written) => {
  const read = readMapping(typeof written === 'string' ? parse(written) : written);
  if ('faults' in read) throw new Error(JSON.stringify(read.faults));
  return read.file;
};

export const siteOn = (url, now) => {
  const site = { id: 'plant', timeZone: 'Asia/Shanghai', readOnlyConnection: 'env:ERP' };
  const connectors = { siteAllow: [], resolveSecret: async () => url };
  const deps = {
    now: () => now,
    runQueries: ({ queries }) => runBatch(connectors, { tenant: 'north', site }, queries),
  };
  return {
    figures: (file, period, questions, filters?) =>
      figuresAt(deps, 'north', { ...settingOf(site, period, now), file }, questions, filters),
    faults: async (file) =>
      (await tryMapping(deps, 'north', file, site)).faults.map(({ message }) => message),
  };
};
