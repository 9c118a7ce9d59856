import type { Locator } from 'playwright-core';

/** Pastes a picture of the field into it through the browser's own clipboard, and waits until it is uploaded. */
export const pasteScreenshot = async (field: Locator): Promise<void> => {
  const page = field.page();
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  const png = (await field.screenshot()).toString('base64');
  await field.focus();
  const blob = `new Blob([Uint8Array.from(atob('${png}'), (c) => c.charCodeAt(0))], { type: 'image/png' })`;
  await page.evaluate(`navigator.clipboard.write([new ClipboardItem({ 'image/png': ${blob} })])`);
  await page.keyboard.press('ControlOrMeta+V');
  await page
    .getByRole('button', { name: /screenshot-.*\.png/ })
    .last()
    .waitFor();
};
