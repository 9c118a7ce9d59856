import { totpCode } from '@perennial/devstack/demo/login';
import type { Page } from 'playwright-core';

/** Sets the password and the second factor in Chinese, and opens the console. Returns the TOTP secret. */
export const acceptInvitation = async (page: Page, link: string, password: string): Promise<string> => {
  await page.goto(link);
  const notice = page.getByRole('button', { name: '我已阅读并同意' });
  await notice.or(page.locator('[name=password]')).waitFor();
  if (await notice.isVisible()) await notice.click();
  for (const name of ['password', 'again']) await page.locator(`[name=${name}]`).fill(password);
  await page.getByRole('button', { name: '继续' }).click();
  const secret = ((await page.locator('dd').textContent()) ?? '').replaceAll(' ', '');
  await page.locator('[name=code]').fill(totpCode(secret, Date.now()));
  await page.getByRole('button', { name: '确认' }).click();
  await page.getByRole('button', { name: '以后再说' }).click();
  if (!link.includes('?next=')) await page.getByRole('link', { name: '进入控制台' }).click();
  return secret;
};
