/** A migration from its demo, small: the run in Temporal UI and in the console, and the first page of its report. */
import { pathToFileURL } from 'node:url';
import type { Browser } from 'playwright-core';
import { signIn } from '../browser/sign-in.ts';
import { runDemo } from './demo.ts';
import { shoot, workflowLink } from './shoot.ts';
import { desk } from './stack.ts';

/** A4 at 96 dots an inch. */
const paper = { viewport: { width: 794, height: 1123 }, deviceScaleFactor: 1.5 } as const;

export const shootMigration = async (browser: Browser): Promise<void> => {
  const main = 'examples/legacy-erp/src/demo/main.ts';
  const { said, ready, stop } = await runDemo(main, 'demo-migration', '--rows', '20000');
  try {
    const [, no] = /(M-\d+) is closed/.exec(said) ?? [];
    const [, report] = /report for signing: (.+\.en\.html)$/m.exec(said) ?? [];
    if (!ready.people || no === undefined || report === undefined) throw new Error(said);
    const staff = await browser.newContext(desk);
    await signIn(staff, ready.console, ready.people.agent);
    await shoot(staff, [
      { name: 'migration', url: workflowLink(ready, `migration/demo-vendor/${no}`), frames: 3 },
      { name: 'console-migration', url: `${ready.console}/migrations/${no}?lang=en`, shows: '医疗器械' },
    ]);
    await shoot(await browser.newContext(paper), [
      { name: 'migration-report', url: pathToFileURL(report).href },
    ]);
  } finally {
    await stop();
  }
};
