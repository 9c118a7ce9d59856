/** A real browser with an authenticator of its own, as a person at a desk has it. */
import chromium from '@sparticuz/chromium';
import { type Browser, chromium as browsers, type CDPSession, type Page } from 'playwright-core';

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

export const openBrowser = async (flags: readonly string[] = []): Promise<Browser> =>
  browsers.launch({
    executablePath: await chromium.executablePath(),
    // The package's own flags disable web security, and with it the Origin header.
    // Without a GPU, emulating one costs more than drawing in software.
    args: ['--no-sandbox', '--disable-gpu', '--disable-software-rasterizer', ...flags],
    headless: true,
  });

export const openDesk = async (locale: string): Promise<Desk> => {
  const browser = await openBrowser();
  const context = await browser.newContext({ locale, reducedMotion: 'reduce' });
  const page = await context.newPage();
  page.setDefaultTimeout(60_000);
  const faults: string[] = [];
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
    close: () => browser.close(),
  };
};
