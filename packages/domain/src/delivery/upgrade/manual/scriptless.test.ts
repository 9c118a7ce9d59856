import { expect, test } from 'vitest';
import { isScriptless } from './scriptless.ts';

test('a requirement’s command does not keep a site from being upgraded by hand', () => {
  const tests = [{ probe: { kind: 'command', run: './trace.sh' } }];
  expect([isScriptless({ requirements: [{ tests }] }), isScriptless({ checks: tests })]).toEqual([
    true,
    false,
  ]);
});
