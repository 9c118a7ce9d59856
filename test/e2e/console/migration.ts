/** A small migration between two real databases, started and approved in the console. */

import { expect, test } from 'vitest';
import { openDialog, press, typeInto } from '../browser/keyboard.ts';
import { createMigration } from './records.ts';
import { eventually, type Its } from './world.ts';

export const migrationJourneys = (its: Its): void => {
  test('an approved migration loads its rows', async () => {
    const { visits, inDatabase, aside, scope, attributes } = its();
    const no = await createMigration(its(), 'item');
    const page = await visits.open(`/migrations/${no}`);
    const start = { name: 'Start', exact: true };
    const starting = await openDialog(page, page.getByRole('button', start));
    await press(page, starting.getByRole('button', start));
    const gate = page.getByRole('link', { name: `${no}.load.1` });
    await gate.waitFor();

    await visits.become('lead');
    await visits.open('/work');
    await press(page, gate);
    const sheet = await openDialog(page, page.getByRole('button', { name: 'Continue to signing' }));
    await sheet.getByText(`approval/demo-vendor/${no}.load.1`).first().waitFor();
    await typeInto(page, sheet.getByRole('textbox', { name: 'Password' }), visits.personOf('lead').password);
    await typeInto(page, sheet.getByRole('textbox', { name: 'Code' }), await visits.nextCodeOf('lead'));
    await page.keyboard.press('Enter');
    const signed = page.getByText('You have signed.');
    await signed.or(sheet.getByRole('alert')).first().waitFor({ timeout: 60_000 });
    expect(await sheet.getByRole('alert').allTextContents()).toEqual([]);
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
