import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { isBlank, lexSql } from './lexer.ts';
import { tokensOf } from './tokens.ts';

const lexed = (engine, sql) =>
  lexSql(engine, sql).flatMap((one) => (isBlank(one) ? [] : `${one.kind} ${one.text}`));

test.each([
  ['postgresql', `'it''s' "a""b"`, [`string 'it''s'`, 'quotedName "a""b"']],
  ['postgresql', String.raw`'\' E'\'' x`, [String.raw`string '\'`, String.raw`string E'\''`, 'word x']],
  ['postgresql', '$体$ ; $$ $体$ $1', ['string $体$ ; $$ $体$', 'symbol $', 'number 1']],
  ['postgresql', '/* a /* b */ ; */ x --; \r y', ['word x', 'word y']],
  ['postgresql', '金额（元）\u3000a$1#', ['word 金额（元）', 'word a$1', 'symbol #']],
  ['postgresql', "/* 'a", ['unclosed /*', "unclosed '", 'word a']],
  ['mysql', String.raw`'\'' "a" ${'`b``c`'}`, [String.raw`string '\''`, 'string "a"', 'quotedName `b``c`']],
  ['mysql', '1--1 # x\n-- y', ['number 1', 'symbol -', 'symbol -', 'number 1']],
])('%s reads %s', (engine, sql, lexemes) => {
  expect(lexed(engine, sql)).toEqual(lexemes);
});

test.each(['postgresql', 'mysql'])('the lexemes of %s lose no character', async (engine) => {
  const piece = fc.constantFrom(...`' " \` \\ $ $a$ /* */ -- # \n e 1 . 中 😀 \ud800`.split(' '), ' ');
  await fc.assert(
    fc.property(fc.string({ unit: piece }), (sql) => {
      expect(lexSql(engine, sql).reduce((all, { text }) => all + text, '')).toBe(sql);
    }),
  );
});

test('a qualified name and a variable are one token each', () => {
  expect(tokensOf('mysql', 'A.`B``c` @@x t.*').map(({ text, path }) => [text, path])).toEqual([
    ['a.`b``c`', ['a', 'b`c']],
    ['@@x', []],
    ['t', ['t']],
    ['.', []],
    ['*', []],
  ]);
});
