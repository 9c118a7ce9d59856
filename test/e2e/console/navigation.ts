/** Moves between screens with the console's own router, which costs a fraction of loading the application again. */
import type { Page, Request } from 'playwright-core';
import { expect, vi } from 'vitest';
import { closeDialog } from '../browser/keyboard.ts';
import type { Screen } from './screens.ts';

/** TanStack Router publishes its instance under this name. */
const router = 'window.__TSR_ROUTER__';

/** Runs in the page, after the next frame. Lists what has yet to finish. */
const pendingWork = `new Promise((done) => requestAnimationFrame(() => setTimeout(done))).then(() => [
  ${router}.state.status !== 'idle' && 'navigation',
  ${router}.options.context.queryClient.isFetching() > 0 && 'queries',
  document.fonts.status !== 'loaded' && 'fonts',
  !document.querySelector('h1') && 'heading',
  document.querySelector('.mantine-Loader-root, .mantine-Skeleton-root') && 'loading indicator',
].filter(Boolean))`;

/** The path patterns of all routes, such as `/tickets/$no`. */
export const listRoutes = (page: Page): Promise<string[]> =>
  page.evaluate(`Object.keys(${router}.routesByPath)`);

export const routeOf = (page: Page, path: string): Promise<string> =>
  page.evaluate(`${router}.matchRoutes(${JSON.stringify(path.split('?')[0])}, {}).at(-1).fullPath`);

const navigate = (page: Page, href: string): Promise<void> =>
  page.evaluate(`${router}.navigate(${JSON.stringify({ href, replace: true, ignoreBlocker: true })})`);

/** Shows a screen in a console that is already loaded, and calls `check` once its code, data and fonts have arrived. */
export const onScreen = async <T>(page: Page, { at, open }: Screen, check: () => Promise<T>): Promise<T> => {
  const scripts = new Set<Request>();
  const started = (request: Request): void => {
    if (request.resourceType() === 'script') scripts.add(request);
  };
  const ended = (request: Request): void => void scripts.delete(request);
  const settle = (): Promise<void> =>
    vi.waitFor(
      async () => {
        const pending = await page.evaluate<string[]>(pendingWork);
        expect([...pending, ...[...scripts].map((script) => script.url())], at).toEqual([]);
      },
      { timeout: 60_000, interval: 25 },
    );
  page.on('request', started).on('requestfinished', ended).on('requestfailed', ended);
  try {
    // Unmounts the previous screen, whose dialogs and state would survive a change of search parameters.
    await navigate(page, '/no-such-page');
    await page.locator('h1').waitFor({ state: 'detached' });
    await navigate(page, at);
    await settle();
    if (open) {
      if ('keys' in open) await page.keyboard.press(open.keys);
      else await page.locator(open.button).first().click();
      await page.locator('[role=dialog], [aria-expanded=true]').first().waitFor();
      await settle();
    }
    const result = await check();
    // These dialogs belong to the shell, which stays mounted.
    if (open && 'keys' in open) await closeDialog(page);
    return result;
  } finally {
    page.off('request', started).off('requestfinished', ended).off('requestfailed', ended);
  }
};
