import type { Visits } from '../browser/visits.ts';

/** From a screen to its page of the manual, then through a Chinese search to a section, and on with Ctrl+K. */
export const readManual = async (visits: Visits): Promise<void> => {
  const page = await visits.open('/tickets?lang=zh-CN');
  await page.getByRole('link', { name: '本页帮助' }).click();
  const picture = page.getByRole('img', { name: '工单详情' });
  await picture.scrollIntoViewIfNeeded();
  await picture.evaluate((image) => image.decode());

  const search = page.getByRole('searchbox', { name: '搜索手册' });
  await search.fill('忘记密码');
  await search.press('Enter');
  await page.getByRole('link', { name: '账号与登录 › 忘记密码' }).click();
  await page.waitForFunction(
    () => scrollY > 0 && Math.abs(document.getElementById('忘记密码')?.getBoundingClientRect().top) < 200,
  );

  await search.press('Control+k');
  const palette = page.getByRole('dialog');
  await palette.getByRole('textbox').fill('自动规则');
  await palette.getByRole('button', { name: '自动化 › 自动规则' }).click();
  await page.waitForURL(/tab=rules/);
};
