/** What the forms send is what intake takes: held against its own schemas. */
import { upgradeBodies } from '@perennial/domain/delivery/upgrade/run/commands/schema';
import { siteBodies } from '@perennial/domain/delivery/upgrade/site/commands/schema';
import { loadConsoleMessages } from '@perennial/messages/console';
import { expect, test } from 'vitest';
import { runForms, siteForms } from './forms.ts';

const t = await loadConsoleMessages('en');
const typed = { reason: 'the customer asks for it', note: '', when: 'now', until: '2026-12-20T04:00' };

test.each(['start', 'pause', 'resume', 'abort', 'retry', 'rollback'] as const)('%s of an upgrade', (name) => {
  const body = runForms(t)[name].bodyOf(typed);
  expect(upgradeBodies[name].safeParse(body).error?.issues).toBeUndefined();
});

test.each(['skip', 'retry', 'rollback', 'extend-window'] as const)('%s of a site', (name) => {
  const body = siteForms(t)[name].bodyOf(typed);
  expect(siteBodies[name].safeParse(body).error?.issues).toBeUndefined();
});
