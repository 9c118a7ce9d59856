import { creditCommands } from '@perennial/domain/credit/rules';
import { creditBodies } from '@perennial/intake/features/credit/body';
import { expect, test } from 'vitest';
import { inLang } from '../../words/words.ts';
import { creditForm, creditFormWords } from './form.ts';

const say = inLang(creditFormWords, 'en');

test.each(creditCommands.flatMap((name) => ['', 'INV-7'].map((invoice) => [name, invoice] as const)))(
  'the form of %s with invoice "%s" makes a body that intake takes',
  (name, invoice) => {
    const body = creditForm(name, say).bodyOf({ reason: 'agreed by phone', invoice });
    expect(creditBodies[name].safeParse(body).error?.issues).toBeUndefined();
  },
);
