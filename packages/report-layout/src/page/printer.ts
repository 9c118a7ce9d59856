/** Prints HTML as PDF with Chromium. */
import type { Browser } from 'playwright-core';
import { bundledChromium } from './bundled-chromium.ts';

export type Printer = {
  print: (page: string) => Promise<Uint8Array<ArrayBuffer>>;
  close: () => Promise<void>;
};

/** The package disables these protections for crawlers. They stay on, because documents hold users' text. */
const lax = /^--(disable-web-security|disable-site-isolation-trials|disable-features=|single-process)/;

/** How long a browser that has nothing to print is kept. */
const idleMs = 60_000;

/**
 * Starts the browser on first use, and closes it when idle. `executable` replaces the bundled Chromium, which needs Linux.
 * Scripts and the network are off.
 */
export const openPrinter = (executable?: string): Printer => {
  let open: Promise<Browser> | undefined;
  let printing = 0;
  let idle: NodeJS.Timeout | undefined;
  const launch = async (): Promise<Browser> => {
    // Loaded on demand, because they take 30 MB.
    const { default: chromium } = await import('@sparticuz/chromium');
    const { chromium: browsers } = await import('playwright-core');
    const browser = await browsers.launch({
      executablePath: executable ?? (await bundledChromium()),
      args: chromium.args.filter((arg) => !lax.test(arg)),
      headless: true,
    });
    browser.once('disconnected', () => {
      open = undefined;
    });
    return browser;
  };
  const close = async (): Promise<void> => {
    clearTimeout(idle);
    const closing = open;
    open = undefined;
    await (await closing?.catch(() => undefined))?.close();
  };
  return {
    close,
    print: async (page) => {
      clearTimeout(idle);
      printing += 1;
      try {
        open ??= launch();
        open.catch(() => {
          open = undefined;
        });
        const context = await (await open).newContext({ javaScriptEnabled: false, offline: true });
        try {
          const tab = await context.newPage();
          await tab.setContent(page, { waitUntil: 'load' });
          return new Uint8Array(
            await tab.pdf({ preferCSSPageSize: true, printBackground: true, tagged: true, outline: true }),
          );
        } finally {
          await context.close();
        }
      } finally {
        printing -= 1;
        if (printing === 0) idle = setTimeout(() => void close(), idleMs).unref();
      }
    },
  };
};
