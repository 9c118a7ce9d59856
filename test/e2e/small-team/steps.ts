/** What the steps of the journey share. Each step starts and ends with the lead signed in. */

import type { Role } from '@perennial/domain/scope/rules';
import type { Locator, Page } from 'playwright-core';
import { expect, vi } from 'vitest';
import { signFromMail } from './owner.ts';
import { customer, sites, type World } from './world.ts';

/** For what a workflow does at a site. */
export const longWait = { timeout: 180_000 };

export const button = (root: Page | Locator, name: string): Locator =>
  root.getByRole('button', { name, exact: true });

export const openForm = async (page: Page, name: string): Promise<Locator> => {
  await button(page, name).click();
  return page.getByRole('dialog');
};

export const menuEntry = (page: Page, name: string): Locator =>
  page
    .getByRole('navigation')
    .getByRole('link', { name: new RegExp(`^${name}`) })
    .first();

const inboxItem = (page: Page, no: string): Locator => page.getByRole('article', { name: `${no} ` });

export const openFromInbox = async (page: Page, no: string, action: string): Promise<void> => {
  await menuEntry(page, '待办').click();
  await inboxItem(page, no).filter({ hasText: action }).getByRole('link').click();
};

export const openCustomer = async ({ page }: World): Promise<void> => {
  await menuEntry(page, '客户').click();
  await page.getByRole('link', { name: customer.name }).click();
  await page.getByRole('region', { name: '联系人' }).waitFor();
};

export const openSite = async (world: World, { name } = sites.production): Promise<void> => {
  await openCustomer(world);
  await world.page.getByRole('region', { name: '站点' }).getByRole('link', { name }).click();
  await world.page.getByRole('region', { name: '基本信息' }).waitFor();
};

/** Opens a form from the customer's page. */
export const startWork = async (world: World, name: string): Promise<void> => {
  await openCustomer(world);
  await button(world.page, '发起工作').click();
  await world.page.getByRole('menuitem', { name, exact: true }).click();
};

/** Picks options from a list, by the start of its label. */
export const pick = async (root: Locator, label: string, ...options: string[]): Promise<void> => {
  const list = root.getByRole('combobox', { name: new RegExp(`^${label}`) }).first();
  for (const name of options) {
    await list.fill(name);
    await root.page().getByRole('option', { name }).first().click();
  }
  await list.blur();
};

/** Each person signs the approval whose number matches, from their inbox or the owner's mail. The lead then returns to the page. */
export const sign = async (world: World, approval: RegExp, ...signers: Role[]): Promise<void> => {
  const { visits, call } = world;
  const back = visits.desk().page.url();
  for (const role of signers.filter((one) => one !== 'customer-owner')) {
    const page = await visits.become(role);
    const { no } = await vi.waitFor(
      async () => {
        const { items } = await call('GET', '/v1/approvals?waitingFor=me');
        return (
          items.find((one: { no: string }) => approval.test(one.no)) ??
          expect.fail(`${approval} does not wait for ${role}`)
        );
      },
      { ...longWait, interval: 1_000 },
    );
    await visits.open('/inbox');
    await inboxItem(page, no).getByRole('link').click();
    const sheet = await openForm(page, '下一步：确认签署内容');
    await sheet.getByRole('textbox', { name: '密码' }).fill(visits.personOf(role).password);
    await sheet.getByRole('textbox', { name: '动态验证码' }).fill(await visits.nextCodeOf(role));
    await button(sheet, '签署').click();
    await page.getByText(/^您已签署/).waitFor();
  }
  if (signers.includes('customer-owner')) await signFromMail(world, approval);
  await (await visits.become('lead')).goto(back);
};

export const haveChecksSigned = async (world: World): Promise<void> => {
  await button(world.page, '请客户签署').click();
  await world.page.getByText('检查清单等待客户签署').first().waitFor();
  await sign(world, /^CS-/, 'customer-owner');
};
