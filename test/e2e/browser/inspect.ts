import { join } from 'node:path';
import { environment } from '@perennial/devstack/env';
import type { Page } from 'playwright-core';
import { expect } from 'vitest';
import { barriersOn } from './look-over.ts';

/** Checks the screen's accessibility, and saves a picture of it if `JOURNEY_PICTURES` names a folder. */
export const inspectScreen = async (name: string, page: Page): Promise<void> => {
  const folder = environment.JOURNEY_PICTURES;
  const fullPage = (await page.getByRole('dialog').count()) === 0;
  if (folder && fullPage) await page.evaluate('scrollTo(0, 0)');
  if (folder) await page.screenshot({ path: join(folder, `${name}.png`), fullPage });
  expect.soft(await barriersOn(page), name).toEqual([]);
};
