import { execFileSync } from 'node:child_process';
import { amountFor } from '@perennial/domain/contracts/credit/amount';
import { expect, test } from 'vitest';

const [none, share] = [{ fixed: 0 }, { milliPct: 2_500, period: 'month' }];
const clauses = [
  { amount: share, perOverrun: { everyMs: 10, amount: { fixed: 7 } } },
  { amount: none, perOverrun: { everyMs: 24, amount: share, time: 'wall' } },
  {
    amount: none,
    bands: [
      { below: 99.5, amount: { fixed: 3 } },
      { below: 98, amount: share },
    ],
  },
  { amount: { fixed: 1 }, bands: [{ overMs: 10, amount: share }] },
];
const breaches = [
  { overrunMs: 0 },
  { overrunMs: 10, lateMs: 49, availabilityPct: 98 },
  { overrunMs: 11, availabilityPct: 97.999 },
];

test('the verifier prices every kind of clause as the product does', () => {
  const fee = 10_000_001;
  const cases = clauses.flatMap((clause) =>
    breaches.map((breach) => [clause, breach, { annualFee: { amount: fee } }]),
  );
  const script =
    'import json, sys, verify_year; print([verify_year.granted(*one) for one in json.load(sys.stdin)])';
  const priced = execFileSync('python3', ['-Bc', script], {
    cwd: import.meta.dirname,
    input: JSON.stringify(cases),
    encoding: 'utf8',
  });
  expect(JSON.parse(priced)).toEqual(cases.map(([clause, breach]) => amountFor(clause, breach, fee)));
});

test('the verifier accepts what an erasure does to a contract, and nothing else', () => {
  const [text, name] = [{ commit: 'sha256:0' }, 'erased person 0a1b2c3d'];
  const contact = { name: text, email: text, phone: text };
  const cases = [
    [contact, { name }, true],
    [{ owner: 'Alice' }, { owner: name }, true],
    [{ number: 'HT/Alice/7' }, { number: `HT/${name}/7` }, true],
    [contact, { name: 'Somebody else' }, false],
    [{ name: text }, { name, email: 'added@example.com' }, false],
    [{ ...contact, level: 'P1' }, { name }, false],
    [{ number: 'HT/Alice/7' }, { number: `HT/${name}/8` }, false],
    [{ to: '2027-02-14' }, { to: name }, false],
    [{ amount: 7 }, { amount: name }, false],
    [{ per: 'month' }, { per: 'year' }, false],
  ];
  const script =
    'import json, sys, verify_year; print(json.dumps([verify_year.same_terms(*one[:2]) for one in json.load(sys.stdin)]))';
  const options = { cwd: import.meta.dirname, input: JSON.stringify(cases), encoding: 'utf8' } as const;
  expect(JSON.parse(execFileSync('python3', ['-Bc', script], options))).toEqual(
    cases.map(([, , same]) => same),
  );
});
