/** Administration: a key that is shown once, and next year's holidays with what they move. */
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { choose, closeDialog, hasFocus, openDialog, press, tabTo, typeInto } from '../browser/keyboard.ts';
import { withLateTimers } from '../browser/late-timers.ts';
import type { Its } from './world.ts';

export const adminJourneys = (its: Its): void => {
  test('an administrator creates a key that is shown once, and revokes it', async () => {
    const { visits, stack } = its();
    await visits.become('administrator');
    const page = await visits.open('/admin?tab=keys');
    const form = await openDialog(page, page.getByRole('button', { name: 'New key' }));
    await typeInto(page, form.getByRole('textbox', { name: 'Name' }), 'monitoring');
    await choose(page, form.getByRole('combobox', { name: 'Role' }), 'Agent');
    const nextWeek = new Date(Date.now() + 7 * 86_400_000).toISOString().slice(0, 16);
    await form.getByLabel('Expires').fill(nextWeek);
    await press(page, form.getByRole('button', { name: 'New key' }));
    const secret = (await form.locator('pre').textContent()) ?? '';
    const headers = { Authorization: `Bearer ${secret}` };
    const read = async (): Promise<number> =>
      (await fetch(`${stack.ready.intake}/v1/tickets?limit=1`, { headers })).status;
    expect(await read()).toBe(200);
    await closeDialog(page);
    const why = await openDialog(page, page.getByRole('button', { name: 'Revoke: monitoring' }));
    await typeInto(page, why.getByRole('textbox', { name: 'Reason' }), 'made for a test');
    await page.keyboard.press('Enter');
    await page.getByRole('button', { name: 'Revoke: monitoring' }).waitFor({ state: 'detached' });
    expect(await read()).toBe(401);
  });

  test('tabbing quickly out of a date field keeps the focus on the submit button', async () => {
    const { visits } = its();
    await visits.become('administrator');
    const page = await visits.open('/admin?tab=keys');
    const form = await openDialog(page, page.getByRole('button', { name: 'New key' }));
    const submit = form.getByRole('button', { name: 'New key' });
    await tabTo(page, form.getByLabel('Expires'));
    await withLateTimers(page, () => tabTo(page, submit));
    await expect.poll(() => form.locator(':focus').textContent()).toBe('New key');
    // The dialog still keeps the focus to itself.
    await page.keyboard.press('Tab');
    expect(await hasFocus(form.getByRole('button', { name: 'Close' }))).toBe(true);
  });

  test('a lead adds a phone number from a sheet, having seen the changed field', async () => {
    const { visits, aside, scope, folder } = its();
    const file = join(folder, 'people.csv');
    await visits.become('lead');
    const page = await visits.open('/admin?tab=import');
    const preview = async (text: string): Promise<void> => {
      await writeFile(file, text);
      await page.locator('input[type=file]').setInputFiles([]);
      await page.locator('input[type=file]').setInputFiles(file);
      await press(page, page.getByRole('button', { name: 'Preview' }));
    };
    await preview('工号,角色\nzhao-min,wizard\n');
    await page.getByText(/^Line 2: .*"wizard" is not a role/).waitFor();
    await preview('序号,工号,手机号\n1,zhao-min,13800000001\n');
    await page.getByRole('row', { name: 'zhao-min contacts.phone (empty) 13800000001' }).waitFor();
    await page.getByText('unknown column "序号" was ignored').waitFor();
    await typeInto(page, page.getByRole('textbox', { name: 'Reason' }), 'new phone');
    await press(page, page.getByRole('button', { name: 'Import', exact: true }));
    await page.getByText('Import complete', { exact: true }).waitFor();
    expect(await aside.store.registers.get(scope, 'people', 'zhao-min')).toMatchObject({
      roles: ['manager'],
      contacts: { email: 'zhao-min@vendor.example', phone: '13800000001' },
    });
  });

  test('a lead imports a corrected calendar, having seen which tickets it moves', async () => {
    const { visits, aside, scope, folder } = its();
    const calendar = await aside.store.calendars.file(scope, 'cn-office');
    const file = join(folder, 'calendar.json');
    await writeFile(
      file,
      JSON.stringify({ ...calendar, week: { ...calendar?.week, sun: [['09:00', '12:00']] } }),
    );
    await visits.become('lead');
    const page = await visits.open('/admin?tab=calendars');
    const dialog = await openDialog(page, page.getByRole('button', { name: 'Import file: cn-office' }));
    await dialog.getByRole('radio', { name: 'Entire calendar' }).press('Space');
    await dialog.locator('input[type=file]').setInputFiles(file);
    await press(page, dialog.getByRole('button', { name: 'Preview impact' }));
    await dialog.getByText('This will create version 2.').waitFor();
    expect(await aside.store.calendars.get(scope, 'cn-office')).toMatchObject({ version: 1 });
    await typeInto(page, dialog.getByRole('textbox', { name: 'Reason' }), 'Sunday mornings, too');
    await press(page, dialog.getByRole('button', { name: 'Import', exact: true }));
    await dialog.getByText('Version 2 is in effect').waitFor();
    expect(await aside.store.calendars.get(scope, 'cn-office')).toMatchObject({ version: 2 });
  });
};
