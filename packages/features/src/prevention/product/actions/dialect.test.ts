import { serverVersion, slowQueries } from '@perennial/domain/prevention/probe/built-in-queries';
import { expect, test } from 'vitest';
import { runInDialect } from './dialect.ts';

test.each([
  ['postgresql', {}],
  ['mysql', {}],
  ['mysql', { checkAgent: 'plant', database: 'MariaDB 10.11' }],
  ['earlier', { checkAgent: 'plant' }],
])('a stored plan finds the %s query at a site with %j', async (accepted, site) => {
  const runCheck = async ({ check: { probe } }) => {
    if (probe === serverVersion) return { rows: [['10.11.6-MariaDB']] };
    return { outcome: probe === slowQueries[accepted] ? 'ok' : 'refused' };
  };
  const check = { id: 'slow-queries', probe: structuredClone(slowQueries.earlier) };
  expect((await runInDialect({ runCheck }, {}, site, check)).outcome).toBe('ok');
});
