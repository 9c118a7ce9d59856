/** Five sites upgraded by the demo, one of them turned back by itself: in Temporal UI and in the console. */
import type { Browser } from 'playwright-core';
import { signIn } from '../browser/sign-in.ts';
import { runDemo } from './demo.ts';
import { shoot, workflowLink } from './shoot.ts';
import { desk } from './stack.ts';

export const shootUpgrade = async (browser: Browser): Promise<void> => {
  const { said, ready, stop } = await runDemo('examples/scenarios/src/demo/main.ts', 'demo-upgrade');
  try {
    const [, no] = /(U-\d+) is closed/.exec(said) ?? [];
    if (!ready.people || no === undefined) throw new Error(said);
    const staff = await browser.newContext(desk);
    // Not the lead: the demo has just used that one-time code.
    await signIn(staff, ready.console, ready.people.agent);
    await shoot(staff, [
      { name: 'upgrade', url: workflowLink(ready, `upgrade/demo-vendor/${no}`), frames: 3 },
      { name: 'console-upgrade', url: `${ready.console}/upgrades/${no}?lang=en`, shows: 'canary' },
    ]);
  } finally {
    await stop();
  }
};
