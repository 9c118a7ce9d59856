/** Dashboards and assessments on a real ERP database, through the worker: in the console and with every CLI command. */
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { terminal } from '@perennial/cli/testing/terminal';
import { fillOperations } from '@perennial/legacy-erp/bi/fill';
import { operationsOf } from '@perennial/legacy-erp/bi/operations';
import { expect, test } from 'vitest';
import { choose, openDialog, press, typeInto } from '../browser/keyboard.ts';
import { barriersOn } from '../browser/look-over.ts';
import type { Its, World } from './world.ts';

const site = 'acme-suzhou';

/** Runs a command, which must succeed, and returns its output. */
const cliOf =
  ({ stack: { ready }, folder }: World, key = ready.keys?.lead) =>
  async (line: string, ...more: string[]) => {
    const connection = [
      '--intake',
      ready.intake,
      '--reporting',
      ready.reporting,
      '--key',
      key,
      '--lang',
      'en',
    ];
    const { code, out, err } = await terminal({ cwd: folder })(...line.split(' '), ...more, ...connection);
    expect([line, code, code === 0 ? '' : err]).toEqual([line, 0, '']);
    return out;
  };

export const connectErp = async (world: World): Promise<void> => {
  const {
    aside: { store },
    scope,
    folder,
  } = world;
  const url = await fillOperations(
    world.databaseServer,
    'plant',
    operationsOf({ seed: 1, today: Math.floor(Date.now() / 86_400_000), days: 200 }),
  );
  const { intake, keys } = world.stack.ready;
  const stored = await fetch(`${intake}/v1/secrets`, {
    method: 'POST',
    headers: { 'Authorization': `Bearer ${keys?.lead}`, 'Content-Type': 'application/json' },
    body: JSON.stringify({ name: 'PLANT', value: url }),
  });
  expect(stored.ok).toBe(true);
  await store.registers.put(
    scope,
    'sites',
    [{ ...(await store.registers.get(scope, 'sites', site)), readOnlyConnection: 'secret:PLANT' }],
    'test',
  );
  const run = cliOf(world);
  await writeFile(join(folder, 'erp.yaml'), await run('bi mapping example'));
  expect(await run('bi mapping put erp erp.yaml')).toMatch(/customer-otif +\d+(\.\d)?% +Measured/);
};

export const dashboardJourneys = (its: Its): void => {
  let connected: Promise<void> | undefined;
  const withErp = () => (connected ??= connectErp(its()));

  test('a customer’s owner drills down, arranges a dashboard by keyboard, saves it and exports it', async () => {
    await withErp();
    const { visits, aside, scope } = its();
    await visits.become('customer');
    await (await visits.open('/dashboards?id=warehouse'))
      .getByText('No dashboard is shared with you')
      .waitFor();
    await visits.become('customer-owner');
    const page = await visits.open('/dashboards?id=warehouse');
    const button = (name: string | RegExp) => page.getByRole('button', { name }).first();
    await press(page, button(/^血糖试纸|^凝血检测试剂/));
    await page.getByRole('dialog').getByRole('columnheader', { name: 'Stock value' }).waitFor();
    expect(await barriersOn(page)).toEqual([]);
    await press(page, button('Filter the dashboard by this'));
    await page.waitForURL(/filters=product/);

    await press(page, button('Customize'));
    await press(page, button('Move later: Near-expiry stock'));
    await page.keyboard.press('Enter');
    await openDialog(page, button('Add chart'));
    await press(page, button('Apply'));
    await openDialog(page, button('Save as…'));
    await press(page, page.getByRole('dialog').getByRole('button', { name: 'Save', exact: true }));
    await page.waitForURL(/id=DB-/);
    const [saved] = (await aside.store.dashboards.list(scope, { owner: 'ma-li' })).items;
    expect(saved).toMatchObject({ site, sharing: 'private', filters: { product: expect.any(String) } });
    expect([2, 8].map((i) => saved.charts[i].metric)).toEqual(['near-expiry-stock', 'customer-otif']);

    await openDialog(page, button('Share'));
    await page.getByRole('radio', { name: 'Own organisation' }).check();
    await page.getByRole('dialog').getByLabel('Readers').first().click();
    await page.getByRole('option', { name: '王芳' }).click();
    await page.getByRole('dialog').getByLabel('Name').click();
    await page.getByRole('dialog').getByRole('button', { name: 'Save', exact: true }).click();
    await expect
      .poll(async () => (await aside.store.dashboards.get(scope, saved.no)).readers)
      .toEqual(['wang-fang']);

    await button('Export').click();
    const [file] = await Promise.all([
      page.waitForEvent('download'),
      page.getByRole('menuitem', { name: 'Excel' }).click(),
    ]);
    expect((await readFile(await file.path())).subarray(0, 2).toString()).toBe('PK');

    await visits.become('customer');
    await (await visits.open('/dashboards')).getByText('Near-expiry stock').first().waitFor();
  });

  test('the commands of metrics, mappings and dashboards', async () => {
    await withErp();
    const [run, { folder }] = [cliOf(its()), its()];
    expect(await run('bi metrics')).toMatch(/lot-traceability[\s\S]*sla-attainment/);
    expect(await run(`bi results ${site} --metric stock-accuracy --by warehouse`)).toContain('成品库');
    expect(await run(`bi rows ${site} --metric stock-accuracy --filter warehouse=阴凉库`)).not.toContain(
      '成品库',
    );
    await run(`bi results ${site} --by month --out months.csv`);
    expect((await readFile(join(folder, 'months.csv'), 'utf8')).split('\r\n')).toHaveLength(19 * 12 + 2);
    await writeFile(
      join(folder, 'own.yaml'),
      (await readFile(join(folder, 'erp.yaml'), 'utf8')).replace(
        / {2}trace-time:[\s\S]*/,
        `sites: [${site}]`,
      ),
    );
    await run('bi mapping put own own.yaml');
    for (const verb of ['list', 'show own', 'versions own', 'try own', 'retire own --reason test'])
      expect(await run(`bi mapping ${verb}`)).toMatch(/own|lot-traceability/);

    await writeFile(join(folder, 'charts.yaml'), '- { metric: supplier-otd, kind: bar, by: supplier }');
    const { no } = JSON.parse(await run(`dashboard add Suppliers --site ${site} --template quality --json`));
    await run(`dashboard update ${no} --charts charts.yaml --sharing team --no-readers`);
    expect(await run(`dashboard show ${no}`)).toMatch(/Supplier on-time delivery · Supplier +\d/);
    await run(`dashboard schedule ${no} --every week --to li-wei`);
    expect(await run(`dashboard send ${no}`)).toContain('li-wei');
    await run(`dashboard export ${no} --format json`);
    expect(JSON.parse(await readFile(join(folder, `${no}.json`), 'utf8')).results.figures[0].state).toBe(
      'ok',
    );
    for (const verb of ['unschedule', 'archive']) await run(`dashboard ${verb} ${no}`);
    expect(await run('dashboard list')).not.toContain(no);
    expect(await run(`dashboard restore ${no}`)).toContain(no);
  });

  test('an assessment is written and signed, and the customer accepts a recommendation from the portal', async () => {
    const {
      visits,
      aside: { store },
      scope,
      folder,
    } = its();
    const run = cliOf(its());
    const open = async () => JSON.parse(await run(`assessment open ${site} --kind architecture --json`));
    expect(await run(`assessment withdraw ${(await open()).no} --reason twice`)).toContain('Withdrawn');
    const { no, topics } = await open();
    const finding = {
      topic: 'security',
      title: 'Shared login',
      observation: 'Seen',
      risk: 'low',
      recommendation: 'Use personal logins',
      cost: 0,
      annualBenefit: 0,
      assumptions: 'None',
    };
    await writeFile(
      join(folder, 'draft.json'),
      JSON.stringify({
        summary: 'Sound',
        topics: topics.map(({ id }) => ({ id, rating: 'good' })),
        findings: [finding, finding],
      }),
    );
    await run(`assessment write ${no} draft.json`);

    await visits.become('engineer');
    let page = await visits.open(`/assessments/${no}`);
    await openDialog(page, page.getByRole('button', { name: 'Add finding' }));
    for (const name of ['Finding', 'Observation', 'Recommendation', 'Assumptions'])
      await typeInto(page, page.getByRole('textbox', { name }), 'Add a standby');
    await choose(page, page.getByRole('combobox', { name: 'Topic' }), 'Availability');
    await choose(page, page.getByRole('combobox', { name: 'Risk' }), 'High risk');
    await typeInto(page, page.getByLabel('One-off cost (CNY)'), '1200.50');
    await typeInto(page, page.getByLabel('Benefit per year (CNY)'), '5000');
    await press(page, page.getByRole('button', { name: 'Save' }));
    await page.getByText('3. Add a standby').waitFor();
    await run(`assessment submit ${no}`);
    await expect.poll(async () => (await store.assessments.get(scope, no))?.approval).toBeDefined();
    await page.reload();
    await press(page, page.getByRole('link', { name: 'Review and sign' }));
    const sheet = await openDialog(page, page.getByRole('button', { name: 'Continue to signing' }));
    await typeInto(
      page,
      sheet.getByRole('textbox', { name: 'Password' }),
      visits.personOf('engineer').password,
    );
    await typeInto(page, sheet.getByRole('textbox', { name: 'Code' }), await visits.nextCodeOf('engineer'));
    await page.keyboard.press('Enter');
    await expect.poll(() => run(`assessment show ${no}`)).toContain('Delivered');

    await visits.become('customer-owner');
    page = await visits.open('/');
    await press(
      page,
      page.getByRole('article', { name: no }).filter({ hasText: 'Decide' }).getByRole('link'),
    );
    await openDialog(page, page.getByRole('button', { name: 'Accept' }).last());
    await press(page, page.getByRole('dialog').getByRole('button', { name: 'Accept' }));
    await page.getByRole('link', { name: /^A-\d+/ }).waitFor();
    const grant = {
      role: 'customer-owner',
      customer: 'acme',
      person: 'ma-li',
      name: 'owner',
      expiresAt: Date.now() + 3_600_000,
    };
    const asOwner = cliOf(its(), (await store.keys.create(scope, grant)).secret);
    await asOwner(`assessment decline ${no} --finding 1 --reason twice`);
    expect(await asOwner(`assessment accept ${no} --finding 2`)).toMatch(
      /Declined[\s\S]*Accepted[\s\S]*Accepted/,
    );
    expect(await asOwner('assessment list')).toContain(no);
    await asOwner(`assessment report ${no} --format json`);
    expect(JSON.parse(await readFile(join(folder, `${no}.json`), 'utf8')).findings[2].cost).toBe(120_050);
  });
};
