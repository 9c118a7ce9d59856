/** An upgrade that is rehearsed and then refused: nothing of it reaches the customer's site. */

import { expect, test } from 'vitest';
import { openDialog, press, typeInto } from '../browser/keyboard.ts';
import { unfoldProof } from '../browser/unfold.ts';
import { addSites } from './site.ts';
import { readAsProjectManager } from './temporal-ui.ts';
import { eventually, type Its } from './world.ts';

export const upgradeJourneys = (its: Its): void => {
  test('QA rejects an upgrade with a reason, and its engineer aborts it', { timeout: 240_000 }, async () => {
    const { visits, aside, scope, attributes } = its();
    const site = await addSites(its(), 'labels');
    await visits.become('engineer');
    let page = await visits.open('/upgrades/new');
    const upload = async (plan: object): Promise<void> => {
      const buffer = Buffer.from(JSON.stringify(plan, null, 1));
      await page
        .locator('input[type=file]')
        .setInputFiles({ name: 'plan.json', mimeType: 'application/json', buffer });
    };
    const start = page.getByRole('button', { name: 'Start upgrade' });
    await upload({ ...site.plan, risk: 'daring' });
    await page.getByRole('button', { name: /^Risk/ }).click();
    await page.locator('[data-field=risk] :focus').waitFor();
    await page.getByText('YAML (advanced)').click();
    await page.getByRole('button', { name: /^Line \d+$/ }).waitFor();
    await expect.poll(() => start.isDisabled()).toBe(true);
    await upload(site.plan);
    await start.click();
    await page.waitForURL(/U-\d+/);
    const no = page.url().split('/').at(-1) ?? '';
    const gate = page.getByRole('link', { name: 'View approval' });
    await gate.waitFor({ timeout: 90_000 });
    await eventually(async () =>
      expect(await aside.store.approvals.get(scope, `${no}.plan.1`)).toBeDefined(),
    );
    await readAsProjectManager(its(), no);

    await visits.become('qa');
    page = await visits.open('/inbox');
    await press(page, page.getByRole('article', { name: `${no}.plan.1` }).getByRole('link'));
    await page.getByText(/^Risk: A backup is made first/).waitFor();
    await expect.poll(() => page.getByText('If you refuse').isVisible()).toBe(false);
    await unfoldProof(page);
    await page.getByText('Evidence: rehearsal at Label line, staging').waitFor();
    await page.getByRole('radio', { name: 'Reject' }).press('Space');
    const why = 'The printer of line 2 is away for repair until Friday.';
    await typeInto(page, page.getByRole('textbox', { name: 'Reason' }), why);
    const sheet = await openDialog(page, page.getByRole('button', { name: 'Continue to signing' }));
    await typeInto(page, sheet.getByRole('textbox', { name: 'Password' }), visits.personOf('qa').password);
    await typeInto(page, sheet.getByRole('textbox', { name: 'Code' }), await visits.nextCodeOf('qa'));
    await page.keyboard.press('Enter');
    await page.getByText(why).first().waitFor();
    await eventually(async () =>
      expect((await aside.store.approvals.get(scope, `${no}.plan.1`))?.state).toBe('rejected'),
    );

    await visits.become('engineer');
    page = await visits.open(`/upgrades/${no}`);
    await page.getByText('Action required').first().waitFor();
    const off = { name: 'Abort' };
    const ending = await openDialog(page, page.getByRole('button', off));
    await typeInto(page, ending.getByRole('textbox', { name: 'Reason' }), 'planned anew for next month');
    await press(page, ending.getByRole('button', off));
    await page.getByText('Aborted', { exact: true }).waitFor();
    expect(await aside.store.upgrades.get(scope, no)).toMatchObject({ outcome: 'aborted' });
    await eventually(async () =>
      expect(await attributes(`upgrade/demo-vendor/${no}`)).toMatchObject({ Phase: 'aborted' }),
    );
    expect(await site.version()).toBe('1.0.0');
  });
};
