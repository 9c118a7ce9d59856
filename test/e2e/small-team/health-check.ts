import { expect } from 'vitest';
import { submit } from '../console/setup.ts';
import { button, haveChecksSigned, sign, startWork } from './steps.ts';
import type { World } from './world.ts';

/** The production site has an agent, and no plan yet. */
export const completeHealthCheck = async (world: World): Promise<void> => {
  const { page, inspect } = world;
  const form = page.getByRole('dialog');
  await startWork(world, '巡检');
  await form.waitFor();
  await form.getByRole('link', { name: '制定巡检计划' }).click();
  await button(page, '保存').click();
  await form.waitFor({ state: 'detached' });
  await startWork(world, '巡检');
  await form.getByRole('link', { name: '提请签署' }).click();
  await haveChecksSigned(world);
  await startWork(world, '巡检');
  await submit(form);
  await page.waitForURL(/HC-\d+/);
  await sign(world, new RegExp(`^${/HC-\d+/.exec(page.url())}`), 'qa');
  await page.getByText('已签署并发送').waitFor();
  await expect.poll(() => page.getByText('客户尚未签署此项检查').count()).toBe(0);
  await inspect('health-check');
};
