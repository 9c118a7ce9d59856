/** Master data, people and contracts, managed in the browser. */
import { readFile } from 'node:fs/promises';
import type { Locator } from 'playwright-core';
import { expect, test } from 'vitest';
import { choose, openDialog } from '../browser/keyboard.ts';
import { createTicket } from './records.ts';
import type { Its } from './world.ts';

/** Fills text boxes by the start of their labels. */
export const fillIn = async (
  root: Pick<Locator, 'getByLabel'>,
  values: Record<string, string>,
): Promise<void> => {
  for (const [label, value] of Object.entries(values))
    await root
      .getByLabel(new RegExp(`^${label}`))
      .first()
      .fill(value);
};

/** Submits a dialog and waits until it has closed. */
export const submit = async (dialog: Locator): Promise<void> => {
  await dialog.locator('button[type=submit]').click();
  await dialog.waitFor({ state: 'detached' });
};

export const setupJourneys = (its: Its): void => {
  test('an administrator adds an engineer in one form, and later deactivates them', async () => {
    const { visits, aside, scope } = its();
    await visits.become('administrator');
    const page = await visits.open('/admin');
    const dialog = await openDialog(page, page.getByRole('button', { name: 'Add colleague' }));
    await fillIn(dialog, { Name: '梁爽', Email: 'liang.shuang@vendor.example' });
    await dialog.getByRole('combobox', { name: 'Role' }).fill('Engineer');
    await page.getByRole('option', { name: 'Engineer' }).click();
    await fillIn(dialog, { 'Signing course': '2020-01-06' });
    await dialog.getByRole('button', { name: 'Add colleague' }).click();
    await dialog.getByRole('button', { name: 'Show link' }).click();
    const link = await dialog.getByLabel('Invitation link').inputValue();
    expect(await aside.store.identity.links.find(link.split('#')[1] ?? '')).toMatchObject({
      person: 'liang-shuang',
    });
    await dialog.getByRole('button', { name: 'Done' }).click();
    await page.getByRole('searchbox', { name: 'Filter' }).fill('梁 engineer invited');
    await page.getByRole('link', { name: '梁爽' }).click();
    await page.getByText('Electronic signatures, version 1').waitFor();
    await fillIn(await openDialog(page, page.getByRole('button', { name: 'Deactivate' })), {
      Reason: 'left',
    });
    await submit(dialog);
    await page.getByText('No roles.').waitFor();
    expect(await aside.store.registers.get(scope, 'people', 'liang-shuang')).toHaveProperty('deactivatedAt');
  });

  test('an edit keeps the fields that its form does not show, and an export imports unchanged', async () => {
    const { visits, aside, scope, stack } = its();
    const before = await aside.store.registers.get(scope, 'sites', 'acme-suzhou');
    if (!before) throw new Error('the demo has no site in Suzhou');
    const items = [{ id: 'db', name: '主库, "A"', kind: 'server' }];
    await aside.store.registers.put(scope, 'sites', [{ ...before, items }], 'for the journey');
    await visits.become('lead');
    const page = await visits.open('/admin?tab=sites');
    await page.getByRole('button', { name: `Edit ${before.name}` }).click();
    await fillIn(page.getByRole('dialog'), { 'Version shown': '8.10', 'Reason': 'patched' });
    await submit(page.getByRole('dialog'));
    const after = { ...before, items, installedVersion: '8.10' };
    expect(await aside.store.registers.get(scope, 'sites', 'acme-suzhou')).toEqual(after);

    await page.goto(`${stack.ready.console}/admin?tab=people`);
    await page.getByRole('button', { name: 'More settings' }).click();
    for (const name of ['people', 'groups', 'rotas', 'customers', 'sites', 'modules', 'interfaces']) {
      await page.locator(`a[href="/admin?tab=${name}"]`).click();
      await page.locator(`a[href="/admin?tab=${name}"][data-current]`).waitFor();
      await page.getByRole('button', { name: 'Export' }).click();
      const saved = page.waitForEvent('download');
      await page.getByRole('menuitem', { name: 'CSV' }).click();
      const response = await page.request.post(
        `${stack.ready.console}/v1/registers/${name}/import?dryRun=true&replace=true`,
        {
          headers: { 'Origin': stack.ready.console, 'Content-Type': 'text/csv' },
          data: await readFile(await (await saved).path()),
        },
      );
      expect(await response.json(), name).toEqual({
        created: 0,
        updated: 0,
        unchanged: expect.any(Number),
        dryRun: true,
      });
    }
  });

  test('a lead creates a contract by form, and sees which ticket an amendment moves before saving it', async () => {
    const { visits, aside, scope } = its();
    await visits.become('lead');
    const page = await visits.open('/admin?tab=customers');
    const dialog = await openDialog(page, page.getByRole('button', { name: 'Add customer' }));
    await fillIn(dialog, { 'Company name': 'Kangda' });
    await dialog.getByRole('checkbox', { name: 'Create a contract' }).uncheck();
    // A double click: the second submit must neither be sent nor keep the dialog open.
    await dialog.locator('button[type=submit]').dblclick();
    await dialog.waitFor({ state: 'detached' });
    await visits.open('/contracts/new');
    await choose(page, page.getByRole('combobox', { name: 'Customer', exact: true }), 'Kangda');
    await fillIn(page, { ID: 'kangda-care' });
    await page.getByRole('button', { name: 'Review' }).click();
    await submit(dialog);
    const no = await createTicket(its(), { site: 'kangda-site-1' });
    const first = await aside.store.contracts.get(scope, 'kangda-care');

    await page.getByRole('button', { name: 'Amend', exact: true }).click();
    await page.getByRole('menuitem', { name: 'All terms' }).click();
    const other = await page.request.get(new URL('/v1/contracts/acme-service/source', page.url()).href);
    const buffer = Buffer.from(JSON.stringify((await other.json()).file));
    await page
      .locator('input[type=file]')
      .setInputFiles({ name: 'acme.json', mimeType: 'application/json', buffer });
    await page.getByText('This file is for contract acme-service, not kangda-care.').waitFor();
    await fillIn(page.getByRole('group', { name: 'P3 1' }), { Within: '30' });
    await fillIn(page, { 'Amendment effective from': first.from });
    await page.getByRole('button', { name: 'Review' }).click();
    await dialog.getByRole('row', { name: 'Levels › P3 › Resolution › Within 24 hours 30 hours' }).waitFor();
    await dialog.getByRole('link', { name: no }).waitFor();
    expect(await aside.store.contracts.get(scope, 'kangda-care')).toEqual(first);
    await fillIn(dialog, { Reason: 'agreed in the review' });
    await submit(dialog);
    const P3 = {
      ...first?.levels.P3,
      clocks: [{ ...first?.levels.P3.clocks[0], target: { ms: 30 * 3_600_000 } }],
    };
    expect(await aside.store.contracts.get(scope, 'kangda-care')).toEqual({
      ...first,
      version: 2,
      levels: { ...first?.levels, P3 },
    });
  });

  test('a lead amends that contract with its sites, a penalty, a text clause and tax', async () => {
    const { visits, aside, scope } = its();
    await visits.become('lead');
    const page = await visits.open('/contracts/kangda-care');
    const dialog = page.getByRole('dialog');
    await page.getByRole('button', { name: 'Amend', exact: true }).click();
    await page.getByRole('menuitem', { name: 'All terms' }).click();
    await page.getByRole('combobox', { name: 'Covered sites' }).focus();
    await page.getByRole('option').first().click();
    await page.keyboard.press('Escape');
    await page.getByRole('button', { name: 'Add clause' }).click();
    const credit = page.getByRole('group', { name: 'Credit clauses 1' });
    await credit.getByRole('combobox', { name: 'Credit', exact: true }).click();
    await page.getByRole('option', { name: 'Only bands' }).click();
    await choose(page, credit.getByRole('combobox', { name: 'Penalty for delay' }), 'Calendar day');
    await fillIn(credit, { ID: 'daily', Amount: '500' });
    await page.getByRole('button', { name: 'Add text clause' }).click();
    await fillIn(page, { 'Clause title': 'Weekly inspection', 'Wording': 'Every Monday', 'Tax on top': '6' });
    await page.getByRole('button', { name: 'Review' }).click();
    await fillIn(dialog, { Reason: 'as signed' });
    await submit(dialog);
    await page.getByRole('heading', { name: 'Clauses that are not tracked' }).waitFor();
    await page.getByRole('row', { name: /500.* for each started day of delay/ }).waitFor();
    expect(await aside.store.contracts.get(scope, 'kangda-care')).toMatchObject({
      sites: ['kangda-site-1'],
      tax: { milliPct: 6_000 },
    });
  });
};
