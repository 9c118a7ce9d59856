import { creditCommands } from '@perennial/domain/contracts/credit/rules';
import { creditBodies } from '@perennial/features/contracts/credit/api/body';
import { loadConsoleMessages } from '@perennial/messages/console';
import { expect, test } from 'vitest';
import { creditForm } from './form.ts';

const t = await loadConsoleMessages('en');

test.each(creditCommands.flatMap((name) => ['', 'INV-7'].map((invoice) => [name, invoice] as const)))(
  'the form of %s with invoice "%s" makes a body that intake takes',
  (name, invoice) => {
    const body = creditForm(name, t).bodyOf({ reason: 'agreed by phone', invoice });
    expect(creditBodies[name].safeParse(body).error?.issues).toBeUndefined();
  },
);
