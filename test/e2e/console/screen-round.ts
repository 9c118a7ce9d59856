/** Shows every screen of the console to its role, for a check of what is on it. */

import type { Page } from 'playwright-core';
import { beforeAll } from 'vitest';
import { onScreen } from './navigation.ts';
import { createRecords } from './screen-records.ts';
import { nameOf, screensOf } from './screens.ts';
import type { Its } from './world.ts';

/** A round has some 200 screens, of up to 10 s each on a busy machine. A screen that never settles fails after a minute. */
export const roundTimeout = 3_600_000;

/** `seen`: selectors of the parts that are on an earlier screen of this role, too. */
export type Check = (page: Page, seen: string[]) => Promise<string[]>;

const shell = ['.mantine-AppShell-header', '.mantine-AppShell-navbar'];

type Screens = ReturnType<typeof screensOf>;

type ScreenRound = {
  screens: () => Screens;
  /** Loads the console once for each role, and returns the faults that `check` finds on all screens. */
  checkScreens: (lang: string, check: Check, colorScheme?: 'light' | 'dark') => Promise<string[]>;
};

/** Creates the records that the screens show, before the calling file's tests. */
export const setUpScreens = (its: Its): ScreenRound => {
  let screens: Screens = [];
  beforeAll(async () => {
    screens = screensOf(await createRecords(its()));
  });

  const checkScreens: ScreenRound['checkScreens'] = async (lang, check, colorScheme = 'light') => {
    const { visits } = its();
    const faults: string[] = [];
    for (const [role, ofRole] of screens) {
      const page = await visits.become(role);
      await page.setViewportSize({ width: 1440, height: 900 });
      await page.emulateMedia({ colorScheme });
      await visits.open(`/?lang=${lang}`);
      await page.locator('h1').waitFor();
      for (const [i, screen] of ofRole.entries()) {
        // A button may open a part of the shell.
        const seen = i > 0 && !screen.open ? shell : [];
        const found = await onScreen(page, screen, () => check(page, seen));
        faults.push(...found.map((fault) => `${role} ${nameOf(screen)} ${fault}`));
      }
    }
    return faults;
  };

  return { screens: () => screens, checkScreens };
};
