/** The customer's owner, who has a phone and uses nothing but the links in her mail. */

import { nextCode } from '@perennial/devstack/demo/login';
import type { Locator } from 'playwright-core';
import { expect } from 'vitest';
import { acceptInvitation } from '../browser/accept-invitation.ts';
import { overflowOf } from '../browser/look-over.ts';
import { forgetSession } from '../browser/sign-in.ts';
import { confirmFromMail } from '../vendor/confirm.ts';
import { linkIn } from '../vendor/inbox.ts';
import { password } from '../vendor/team.ts';
import type { World } from './world.ts';

/** Ids, hashes, commands and English have lower-case words. JSON has braces. */
const technical = /[a-z]{2,}|[{}]|[\da-f]{12}/g;

export const enrolOwner = async ({ owner, people }: World): Promise<void> => {
  const invitation = await owner.next('/accept#');
  expect(invitation.subject).toContain('华信医疗软件');
  const totpSecret = await acceptInvitation(owner.page, linkIn(invitation, '/accept#'), password);
  people['customer-owner'] = { email: owner.address, password, totpSecret };
  // The enrolment used the current code.
  await nextCode(people['customer-owner']);
  await forgetSession(owner.page);
};

export const signIn = async ({ owner: { page, address }, visits }: World): Promise<void> => {
  await page.locator('[name=email]').fill(address);
  await page.locator('[name=password]').fill(password);
  await page.keyboard.press('Enter');
  await page.locator('[name=code]').fill(await visits.nextCodeOf('customer-owner'));
  await page.keyboard.press('Enter');
};

// `textContent` includes the folded proof
const visibleText = (root: Locator): Promise<string> => root.innerText();

const expectPlain = (root: Locator): Promise<void> =>
  expect.poll(async () => (await visibleText(root)).match(technical)).toBeNull();

/** Signs or confirms what her next request is about. Both the mail and the page must have `words`. */
export const signFromMail = async (world: World, approval: RegExp, ...words: string[]): Promise<void> => {
  const { owner, visits, inspect } = world;
  const { page } = owner;
  const mail = await owner.next('请打开以下链接');
  const link = linkIn(mail, '/approval');
  const isConfirmed = link.includes('/hooks/');
  const no = link.split('/').at(isConfirmed ? -2 : -1) ?? '';
  expect(no).toMatch(approval);
  expect(`${mail.subject}\n${mail.text.replace(link, '')}`.match(technical)).toBeNull();

  if (isConfirmed) return confirmFromMail(owner, mail, '华信医疗软件', '如果不同意', ...words);
  await page.goto(link);
  const [content, next] = [
    page.locator('#content'),
    page.getByRole('button', { name: '下一步：确认签署内容' }),
  ];
  await next.or(page.locator('[name=email]')).waitFor();
  if (page.url() !== link) await signIn(world);
  await next.waitFor();
  const folds = await content.locator('summary', { hasText: '全部变更' }).all();
  for (const fold of folds) await fold.click();
  for (const word of ['华信医疗软件', '费用', '时间', '如果不同意', ...words]) {
    expect(mail.text).toContain(word);
    await expect.poll(() => visibleText(content)).toContain(word);
  }
  await expectPlain(content);
  // Restores the page as it arrived, to measure it. A signer would not click here again.
  for (const fold of folds) await fold.evaluate((one) => one.parentElement.removeAttribute('open'));
  await inspect(`owner-${no}`, page);
  const screens = await next.evaluate((one) => (one.getBoundingClientRect().bottom + scrollY) / innerHeight);
  expect(screens).toBeLessThanOrEqual(2);
  expect(await overflowOf(page)).toBe(0);

  const challenge = page.waitForResponse(/\/challenge$/);
  await next.click();
  const { summary } = (await (await challenge).json()).manifest;
  expect([mail.subject, summary.en.title]).toEqual([`请签署：${summary['zh-CN'].title}`, expect.any(String)]);
  const sheet = page.getByRole('dialog');
  await sheet.getByRole('textbox', { name: '密码' }).fill(password);
  await expectPlain(sheet);
  await sheet.getByRole('textbox', { name: '动态验证码' }).fill(await visits.nextCodeOf('customer-owner'));
  await sheet.getByRole('button', { name: '签署', exact: true }).click();
  await page.getByText(/^您已签署/).waitFor();
  expect(owner.faults).toEqual([]);
  await page.goto('about:blank');
};
