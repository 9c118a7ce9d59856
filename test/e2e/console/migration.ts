/** A small migration between two real databases, drafted, started and approved in the console. */

import { expect, test } from 'vitest';
import { choose, openDialog, press, typeInto } from '../browser/keyboard.ts';
import { unfoldProof } from '../browser/unfold.ts';
import { migrationPlan } from './records.ts';
import { fillIn, submit } from './setup.ts';
import { eventually, type Its } from './world.ts';

export const migrationJourneys = (its: Its): void => {
  test('an approved migration loads its rows', async () => {
    const { visits, inDatabase, aside, scope, attributes } = its();
    const plan = await migrationPlan(its(), 'item');
    await visits.become('engineer');
    let page = await visits.open('/migrations/new');
    await page.getByText('Other uploads').click();
    await page.getByLabel('Name for the files').fill('exports');
    const file = { name: '物料.csv', mimeType: 'text/csv', buffer: Buffer.alloc(5_000_000, 'a\n') };
    await page.locator('details input[type=file]').setInputFiles(file);
    await page.getByText('upload:exports').waitFor();
    await expect
      .poll(() => aside.store.sourceUploads.list(scope.tenant))
      .toMatchObject([{ name: file.name, received: 5_000_000 }]);
    const draft = await openDialog(page, page.getByRole('button', { name: 'Draft plan' }));
    await choose(page, draft.getByRole('combobox', { name: 'Site' }), 'Acme 上海');
    await fillIn(draft, {
      'Source connection': 'env:JOURNEY_ITEM_OLD',
      'Target connection': 'env:JOURNEY_ITEM_NEW',
    });
    await submit(draft);
    await page.getByText(/^No errors/).waitFor();
    await page.getByText('YAML (advanced)').click();
    const [editor, start] = [
      page.getByLabel('Plan (YAML)'),
      page.getByRole('button', { name: 'Start migration' }),
    ];
    await expect.poll(() => editor.inputValue()).toContain('plainTables: [item]');
    // An edited plan cannot start until it has been checked again.
    await editor.fill(JSON.stringify(plan, null, 1));
    await expect.poll(() => start.isDisabled()).toBe(true);
    await page.getByRole('button', { name: 'Check plan' }).click();
    await start.click();
    await page.waitForURL(/M-\d+/);
    const no = page.url().split('/').at(-1) ?? '';
    const gate = page.getByRole('link', { name: `${no}.load.1` });
    await gate.waitFor();

    await visits.become('lead');
    page = await visits.open('/inbox');
    await press(page, page.getByRole('article', { name: `${no}.load.1` }).getByRole('link'));
    const sheet = await openDialog(page, page.getByRole('button', { name: 'Continue to signing' }));
    await unfoldProof(sheet);
    await sheet.getByText(`approval/demo-vendor/${no}.load.1`).first().waitFor();
    await typeInto(page, sheet.getByRole('textbox', { name: 'Password' }), visits.personOf('lead').password);
    await typeInto(page, sheet.getByRole('textbox', { name: 'Code' }), await visits.nextCodeOf('lead'));
    await page.keyboard.press('Enter');
    const signed = page.getByText('You have signed.');
    await signed.or(sheet.getByRole('alert')).first().waitFor({ timeout: 60_000 });
    await expect.poll(() => sheet.getByRole('alert').allTextContents()).toEqual([]);
    await signed.waitFor();

    await eventually(async () =>
      expect(await inDatabase('item_new', 'SELECT name FROM item ORDER BY id')).toEqual([
        ['导管'],
        ['suture'],
      ]),
    );
    await eventually(async () => {
      const run = await aside.store.migrations.get(scope, no);
      expect(run?.approvals[0]).toMatchObject({ gate: 'load', state: 'executing' });
      expect(run?.tables).toMatchObject([{ name: 'item', written: 2 }]);
    });
    expect(await attributes(`migration/demo-vendor/${no}`)).toMatchObject({ Kind: 'migration' });
    expect(await aside.store.entitlements.ofRun(scope, no)).toMatchObject([
      { service: 'migration', reserved: 1 },
    ]);
  });
};
