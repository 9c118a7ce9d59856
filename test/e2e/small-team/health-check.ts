import { expect } from 'vitest';
import { submit } from '../console/setup.ts';
import { button, haveChecksSigned, sign } from './steps.ts';
import type { World } from './world.ts';

/** Starts in the open “立即巡检” dialog, with its contract chosen. The production site has an agent, and no plan yet. */
export const completeHealthCheck = async (world: World): Promise<void> => {
  const { page, inspect } = world;
  const form = page.getByRole('dialog');
  await form.waitFor();
  const start = page.url();
  await form.getByRole('link', { name: '制定巡检计划' }).click();
  await button(page, '保存').click();
  await form.waitFor({ state: 'detached' });
  await page.goto(start);
  await form.getByRole('link', { name: '提请签署' }).click();
  await haveChecksSigned(world);
  await page.goto(start);
  await submit(form);
  await page.waitForURL(/HC-\d+/);
  await sign(world, new RegExp(`^${/HC-\d+/.exec(page.url())}`), 'qa');
  await page.getByText('已签署并发送').waitFor();
  expect(await page.getByText('客户尚未签署此项检查').count()).toBe(0);
  await inspect('health-check');
};
