import { hash } from 'node:crypto';
import { closed } from '@perennial/domain/input/closed';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { policyShape } from '../../backup-policy/model.ts';
import { missingSettings } from '../../backup-policy/rules/drill-settings.ts';
import { productFile } from '../../product/model.ts';
import { drillChecks } from './checks.ts';
import { planOf } from './plan.ts';

const site = { id: 'plant', timeZone: 'UTC', engine: 'postgresql' };
const checks = [{ id: 'lots', name: 'Lots', query: 'SELECT true' }];
const policy = (drill: object, stanza?: string) =>
  closed(policyShape).parse({ rpo: '1h', rto: '4h', stanza, drill: { scratch: '/srv/drills', ...drill } });

test('the pgBackRest scripts that customers have signed are unchanged', () => {
  const drill = {
    binaries: '/opt/pg',
    database: 'erp',
    heartbeat: { query: 'SELECT now()', every: '1m' },
    checks,
  };
  const scripts = drillChecks({
    ...planOf(policy(drill, 'erp'), site),
    configInclude: undefined,
    compares: undefined,
  });
  expect(hash('sha256', JSON.stringify(scripts))).toBe(
    '1f72208cfd43ab4b790be336a588975a1ebc36f504d6b9844f0cf1681093b9a7',
  );
});

test('the dump scripts that customers have signed are unchanged', () => {
  const scripts = [
    { kind: 'built-in', engine: 'mysql' },
    { kind: 'built-in', engine: 'postgresql' },
    { kind: 'mysqldump', files: '*.sql' },
    { kind: 'script', run: 'true' },
  ].map((restore) => drillChecks({ ...planOf(policy({ restore }), site), compares: undefined }));
  expect(hash('sha256', JSON.stringify(scripts))).toBe(
    '9cac10b719c2fa5e1f26fb44f1d021890002482827edd286b34566188839a046',
  );
});

test('a site takes its defaults from the product file, and its own settings win', () => {
  const restore = { kind: 'mysqldump', files: 'backups/*.sql' };
  const product = productFile.parse({
    product: 'erp',
    engine: 'mysql',
    drill: { restore, checks, database: 'erp' },
  });
  expect(planOf(policy({ database: 'own' }), site, product)).toMatchObject({
    restore,
    checks,
    database: 'own',
  });
  expect(planOf(policy({}), site, { ...product, drill: undefined })).toMatchObject({
    restore: { kind: 'built-in' },
    engine: 'mysql',
  });
  expect(missingSettings(policy({}, 'erp'), product)).toEqual(['/drill/binaries', '/drill/heartbeat']);
  expect(missingSettings(policy({}))).toContain('/stanza');
});

test('a policy for a nightly dump needs no stanza and no heartbeat', () => {
  const settings = closed(policyShape).parse(
    parse(`
rpo: 24h
rto: 4h
encrypted: false
drill:
  restore: { kind: pg_dump, files: /srv/backups/erp-*.dump }
  scratch: /srv/drills
  binaries: /usr/lib/postgresql/15/bin
  database: erp
  checks:
    - { id: lots, name: Lots exist, query: SELECT count(*) > 0 FROM stock_lot }
`),
  );
  expect(missingSettings(settings)).toEqual([]);
  expect(drillChecks(planOf(settings, site)).map(({ id }) => id.replace('drill/', ''))).toEqual([
    'prepare',
    'restore',
    'heartbeat',
    'check/lots',
    'compare',
    'clean-up',
  ]);
});
