import { periodRange } from '@perennial/domain/contracts/attainment/period';
import { expect, test } from 'vitest';
import { routesFor } from '../testing/app.ts';
import { aContract } from '../testing/contracts.ts';
import { aQuarter } from '../testing/quarters.ts';
import { scopeOf } from '../testing/scopes.ts';

const quarter = (name, outcomes) =>
  aQuarter({
    period: { name, ...periodRange(name, 'Asia/Shanghai') },
    promises: outcomes.map((outcome, i) => ({
      ticket: `T-${i}`,
      module: 'inventory',
      level: 'P1',
      kind: 'sla',
      clock: 'response',
      outcome,
      dueAt: periodRange(name, 'Asia/Shanghai').from,
      overrunMs: 0,
    })),
  });

const service = (...older) => {
  const given = routesFor(scopeOf('lead'));
  for (const contract of [{ from: '2026-01-01', to: '2026-12-31' }, ...older])
    given.putContract({ ...aContract(), ...contract });
  given.putQuarter(quarter('2026-Q2', ['met']));
  given.putQuarter(quarter('2026-Q1', ['met', 'met', 'breached']));
  given.putQuarter(quarter('2025-Q4', ['breached']));
  return given.app;
};

const earlierOf = async (app) => {
  const response = await app.request(
    `/trpc/reports.earlier?input=${JSON.stringify({ contract: 'acme-2026', period: '2026-Q2' })}`,
  );
  return (await response.json()).result.data.map(({ contract, period }) => `${contract} ${period}`);
};

const lastYear = { id: 'acme-2025', from: '2025-11-15', to: '2025-12-31' };

test('earlier periods continue in the contract that this one renewed, but not in another customer’s', async () => {
  expect(await earlierOf(service(lastYear))).toEqual(['acme-2026 2026-Q1', 'acme-2025 2025-Q4']);
  expect(await earlierOf(service({ ...lastYear, customer: 'bohai' }))).toEqual(['acme-2026 2026-Q1']);
});

test('the printed report shows the previous figure and the trend; the JSON keeps three decimals', async () => {
  const read = async (file, period) =>
    (
      await service().request(`/exports/quarterly.${file}?contract=acme-2026&period=${period}&lang=en`)
    ).text();
  expect((await read('html', '2026-Q2')).replace(/<[^>]+>|\s/g, '')).toContain(
    'SLAattainment100.0%66.6%↑Better',
  );
  expect(await read('html', '2026-Q1')).not.toContain('Trend');
  expect(await read('json', '2026-Q1')).toContain('66.666');
});
