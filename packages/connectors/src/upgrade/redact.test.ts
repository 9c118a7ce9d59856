import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { endOf, redactor, stepOutput } from './redact.ts';

test.each([
  ['as it is', ['hunter2'], 'login hunter2 ok', 'login *** ok'],
  ['longer before shorter', ['hunter', 'hunter2'], 'hunter2', '***'],
  [
    'the password of an address, however it is written',
    ['postgres://erp:p%40ss@db/erp'],
    'p@ss p%40ss for user erp',
    '*** *** for user erp',
  ],
  ['as a URL writes it', ['a b&c'], '?key=a%20b%26c', '?key=***'],
  ['a line of a key', ['-----BEGIN-----\nMIIEvQIBADANBg\n-----END-----'], 'bad MIIEvQIBADANBg', 'bad ***'],
  ['an empty one', [''], 'nothing to hide', 'nothing to hide'],
])('a secret is taken out: %s', (_, secrets, text, clean) => {
  expect(redactor(secrets)(text)).toBe(clean);
});

test('no part of an output that was cut holds more than a part of a secret that was cut, too', async () => {
  const secret = 'correct horse battery staple';
  await fc.assert(
    fc.property(fc.integer({ min: 1, max: secret.length }), fc.string({ maxLength: 50 }), (from, rest) => {
      const kept = stepOutput(
        `${secret.slice(0, from)}\nperennial: 9 bytes omitted; see x\n${secret.slice(from)}${rest}${secret}`,
        [secret],
      );
      expect(kept).not.toContain('correct');
      expect(kept).not.toContain('staple');
    }),
    { seed: 20_261_218 },
  );
});

test('the end of an output has at most 4,000 characters, none of them half', () => {
  const kept = endOf('𠮷'.repeat(3_000).slice(1), []);
  expect(kept).toHaveLength(4_000);
  expect(kept.isWellFormed()).toBe(true);
});

test('escape codes are removed, and cannot hide a secret', () => {
  expect(stepOutput('\x1b[31mhun\x1b[0mter2\r\n\x1b]0;title\x07done', ['hunter2'])).toBe('***\ndone');
});

test('a password with a bare percent sign is redacted', () => {
  expect(redactor(['postgres://erp:100%sure@db/erp'])('login 100%sure failed')).toBe('login *** failed');
});
