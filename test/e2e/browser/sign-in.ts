import { nextCode } from '@perennial/devstack/demo/login';
import type { DemoPerson } from '@perennial/devstack/ready';
import type { BrowserContext, Page } from 'playwright-core';

/** Password and code; the context keeps the cookie that intake sets, with whatever intake says of it. */
export const signIn = async (context: BrowserContext, intake: string, person: DemoPerson): Promise<void> => {
  const post = async (path: string, data: object): Promise<void> => {
    const answer = await context.request.post(`${intake}${path}`, { data, headers: { Origin: intake } });
    if (!answer.ok()) throw new Error(`${path} answered ${answer.status()}: ${await answer.text()}`);
  };
  const { email, password } = person;
  await post('/auth/sign-in/email', { email, password });
  await post('/auth/two-factor/verify-totp', { code: await nextCode(person) });
};

/** Leaves the page first: on its next request it would go to the sign-in page, and interrupt the test's own navigation. */
export const forgetSession = async (page: Page): Promise<void> => {
  await page.goto('about:blank');
  await page.context().clearCookies();
};
