import type { Locator, Page } from 'playwright-core';

/** Opens the folded proof of a signing page or dialog. */
export const unfoldProof = (root: Page | Locator): Promise<void> =>
  root.locator('summary', { hasText: /Full details and proof|完整内容与凭据/ }).press('Enter');
