import type { Locator, Page } from 'playwright-core';

/** More stops than any page has. */
const farthest = 150;

/** `:focus` is said by the browser alone: no script of the page has a part in it. */
export const hasFocus = (target: Locator): Promise<boolean> =>
  target.evaluate((element) => element.matches(':focus'));

/** Tabs on until the element has the focus, as somebody does who has no mouse. */
export const tabTo = async (page: Page, target: Locator): Promise<void> => {
  await target.waitFor();
  // Resolving a locator by role is slow, so it is done again only if the element was replaced.
  let element = await target.elementHandle();
  for (let i = 0; i < farthest; i += 1) {
    const isFocused = await element?.evaluate((one) => (one.isConnected ? one.matches(':focus') : null));
    if (isFocused) return;
    if (isFocused === false) await page.keyboard.press('Tab');
    else element = await target.elementHandle();
  }
  throw new Error(`${target} cannot be reached by keyboard`);
};

export const typeInto = async (page: Page, target: Locator, text: string): Promise<void> => {
  await tabTo(page, target);
  await page.keyboard.type(text);
};

export const press = async (page: Page, target: Locator, key = 'Enter'): Promise<void> => {
  await tabTo(page, target);
  await page.keyboard.press(key);
};

/** Types into a list and takes the first entry that fits, once it is there: entries may still be on their way. */
export const choose = async (page: Page, list: Locator, words: string): Promise<void> => {
  await typeInto(page, list, words);
  await page.getByRole('option', { name: words }).first().waitFor();
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Enter');
};

/** In the page: the next frame is drawn, and the timers that were due by then have run. */
const caughtUp = 'new Promise((done) => requestAnimationFrame(() => setTimeout(done)))';

/** Presses a button and gives the dialog that it opens, once that has taken the focus: what is typed before goes astray. */
export const openDialog = async (page: Page, button: Locator): Promise<Locator> => {
  await press(page, button);
  const dialog = page.getByRole('dialog');
  await dialog.locator(':focus').waitFor();
  // It takes the focus twice, each time by a timer.
  await page.evaluate(caughtUp);
  return dialog;
};

/** Until a dialog has faded it is found beside the next one, and has yet to give the focus back. */
export const closeDialog = async (page: Page): Promise<void> => {
  // One that has only just appeared does not listen for keys yet.
  await page.evaluate(caughtUp);
  await page.keyboard.press('Escape');
  await page.getByRole('dialog').waitFor({ state: 'detached' });
};
