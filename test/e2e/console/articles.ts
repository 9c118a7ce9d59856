import { expect, test } from 'vitest';
import type { Its } from './world.ts';

export const articleJourneys = (its: Its): void => {
  test('an edit is flagged, reviewed as a diff and read by a customer, and its HTML stays text', async () => {
    const { visits } = its();
    await visits.become('agent');
    let page = await visits.open('/knowledge/K-1002/edit?lang=en');
    const button = (name: string) => page.getByRole('button', { name, exact: true });
    const hostile =
      '<img src=x onerror=alert(1)> [run](javascript:alert(1)) ![tracker](https://example.com/t.png)';
    await page
      .getByRole('textbox', { name: 'Text' })
      .fill(`请致电 13812345678 启用 GS1 模式。\n\n${hostile}`);
    await button('Remove').click();
    await button('Save draft').click();
    await page.locator('ins', { hasText: '×××' }).waitFor();
    await button('Submit for review').click();
    await page.getByText('Awaiting review').waitFor();
    await expect.poll(() => button('Publish').count()).toBe(0);

    await visits.become('lead');
    page = await visits.open('/knowledge?view=in-review&lang=en');
    await page.getByRole('link', { name: /K-1002/ }).click();
    await page.locator('del', { hasText: '效期取自' }).waitFor();
    await button('Publish').click();
    await page.getByRole('dialog').getByRole('button', { name: 'Publish' }).click();
    await page.getByText('Awaiting review').waitFor({ state: 'detached' });

    await visits.become('customer');
    page = await visits.open('/knowledge?lang=en');
    await page.getByRole('searchbox').fill('致电');
    await page.getByRole('link', { name: /K-1002.*致电/ }).click();
    await page.getByText('<img src=x onerror=alert(1)> run tracker').waitFor();
    await expect.poll(() => page.locator('#content img, #content a[href^=javascript]').count()).toBe(0);
    await button('This solved it').click();
    await page.getByText('1 time').waitFor();
  });
};
