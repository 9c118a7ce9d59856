import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { rootOf } from '@perennial/devstack/here';
import type { Ready } from '@perennial/devstack/ready';
import type { BrowserContext } from 'playwright-core';

export type Picture = {
  name: string;
  url: string;
  /** Temporal UI shows words in frames, each once a worker has answered; it is waited for so many. */
  frames?: number;
  /** Words that are waited for. */
  shows?: string;
};

export const images = join(rootOf(), 'docs', 'images');

export const workflowLink = (ready: Ready, workflow: string): string =>
  `${ready.console}/auth/temporal-ui?${new URLSearchParams({ workflow })}`;

/** Each as a PNG of the context's window. */
export const shoot = async (context: BrowserContext, pictures: readonly Picture[]): Promise<void> => {
  mkdirSync(images, { recursive: true });
  const page = await context.newPage();
  for (const { name, url, frames = 0, shows } of pictures) {
    await page.goto(url, { timeout: 60_000 });
    await page.waitForLoadState('networkidle', { timeout: 15_000 }).catch((e: unknown) => {
      // Temporal UI polls and the live board streams, so their network is never idle.
      if (!(e instanceof Error && e.name === 'TimeoutError')) throw e;
    });
    for (let i = 0; i < frames; i += 1)
      await page.locator('iframe').nth(i).contentFrame().getByText(/\S/).first().waitFor({ timeout: 60_000 });
    if (shows !== undefined) await page.getByText(shows).first().waitFor({ timeout: 60_000 });
    await page.screenshot({ path: join(images, `${name}.png`) });
    process.stdout.write(`${join('docs', 'images', `${name}.png`)}\n`);
  }
  await page.close();
};
