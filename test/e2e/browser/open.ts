/** A real browser with an authenticator of its own, as a person at a desk has it. */

import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { underVitest } from '@perennial/testkit/env';
import { keepOnFailure } from '@perennial/testkit/failure/evidence';
import chromium from '@sparticuz/chromium';
import {
  type Browser,
  type BrowserContextOptions,
  chromium as browsers,
  type CDPSession,
  type Page,
} from 'playwright-core';

export type Desk = {
  page: Page;
  /** What the browser refused to run or load, and scripts that failed. */
  faults: string[];
  /** Whether the authenticator can check its holder from now on. */
  holderIsThere: (there: boolean) => Promise<void>;
  close: () => Promise<void>;
};

const addAuthenticator = async (session: CDPSession): Promise<string> => {
  await session.send('WebAuthn.enable');
  const { authenticatorId } = await session.send('WebAuthn.addVirtualAuthenticator', {
    options: {
      protocol: 'ctap2',
      transport: 'internal',
      hasResidentKey: true,
      hasUserVerification: true,
      isUserVerified: true,
      automaticPresenceSimulation: true,
    },
  });
  return authenticatorId;
};

const savingCpu = [
  // A test's page is closed before optimised code repays its compilation.
  '--js-flags=--no-maglev',
  '--in-process-gpu',
];

export const openBrowser = async (flags: readonly string[] = []): Promise<Browser> =>
  browsers.launch({
    executablePath: await chromium.executablePath(),
    // The package's own flags disable web security, and with it the Origin header.
    // Without a GPU, emulating one costs more than drawing in software.
    args: [
      '--no-sandbox',
      '--disable-gpu',
      '--disable-software-rasterizer',
      ...(underVitest ? savingCpu : []),
      ...flags,
    ],
    headless: true,
  });

let traces = 0;

/**
 * A failed test keeps the page's picture and text, and a trace of the steps. The trace has no snapshots, which would slow
 * down every step.
 */
const watchForFailure = async (page: Page): Promise<void> => {
  const { tracing } = page.context();
  await tracing.start();
  const forget = keepOnFailure(async (folder) => {
    traces += 1;
    const name = join(folder, `browser-${traces}`);
    await tracing.stopChunk({ path: `${name}.trace.zip` });
    await tracing.startChunk();
    if (page.url() === 'about:blank') return;
    const text = `${page.url()} showed:\n${await page.locator('body').ariaSnapshot()}\n`;
    // For a run of which only the output is kept.
    process.stderr.write(text);
    await Promise.all([writeFile(`${name}.txt`, text), page.screenshot({ path: `${name}.png` })]);
  });
  page.once('close', forget);
};

/** A browser context that shares no cookies, storage or passkeys with another. Desks may share their `faults`. */
export const addDesk = async (
  browser: Browser,
  options: BrowserContextOptions,
  faults: string[] = [],
): Promise<Desk> => {
  const context = await browser.newContext({ reducedMotion: 'reduce', ...options });
  const page = await context.newPage();
  page.setDefaultTimeout(60_000);
  await watchForFailure(page);
  page.on('pageerror', (e) => faults.push(e.message));
  page.on('console', (message) => {
    // What the service refuses on purpose is an error to the browser, and no fault of the page.
    if (message.type() === 'error' && !message.text().startsWith('Failed to load resource'))
      faults.push(message.text());
  });
  const session = await context.newCDPSession(page);
  const authenticatorId = await addAuthenticator(session);
  return {
    page,
    faults,
    holderIsThere: async (there) => {
      await session.send('WebAuthn.setUserVerified', { authenticatorId, isUserVerified: there });
    },
    close: () => context.close(),
  };
};

/** For a journey of one person. */
export const openDesk = async (locale: string): Promise<Desk> => {
  const browser = await openBrowser();
  return { ...(await addDesk(browser, { locale })), close: () => browser.close() };
};
