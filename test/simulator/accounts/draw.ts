import type { Dice } from '../draw/dice.ts';
import { feeUnit } from './model.ts';
import type { AccountStep } from './steps.ts';

const stepsPerCustomer = 15;

/** `taken` counts from 1. It also makes each fee and each term of payment unique. */
export const drawAccountStep = (dice: Dice, taken: number): AccountStep => {
  const turn = (taken - 1) % stepsPerCustomer;
  const head = { kind: 'account', customer: `zw-${taken - turn}` } as const;
  const oneOf = <const T>(first: T, ...rest: T[]): T => [first, ...rest][dice.between(0, rest.length)] as T;
  const fee = dice.chance(70) ? 20 + turn : 19 - turn;
  if (turn === 0) {
    const terms = { monthsAgo: oneOf(0, 3, 7, 11), instalments: oneOf('year', 'quarter', 'month') };
    return { ...head, action: 'open', ...terms, fee: 20, lastFee: oneOf(undefined, 3, 4) };
  }
  const amendment = {
    door: oneOf('form', 'source', 'own-file'),
    inDays: oneOf(undefined, -20, -3, 0, 1, 20),
  };
  const amount = oneOf(dice.between(1, 900) * 100, dice.between(1, 24) * feeUnit);
  return oneOf<AccountStep>(
    { ...head, action: 'amend', ...amendment, fee },
    { ...head, action: 'amend', ...amendment, fee },
    { ...head, action: 'amend', ...amendment, paymentDays: turn },
    { ...head, action: 'pay', amount },
    { ...head, action: 'pay', amount },
    { ...head, action: 'pay', amount, year: oneOf('last', 'this', 'next') },
    { ...head, action: 'reverse', payment: dice.between(0, 2), byContract: dice.chance(50) },
    { ...head, action: 'confirm-debt' },
    { ...head, action: 'renew', fee },
    { ...head, action: 'send-statement', year: oneOf('this', 'next') },
    { ...head, action: 'train', price: dice.between(1, 30) * 10_000 },
    { ...head, action: 'visit', days: dice.between(1, 4) },
    oneOf<AccountStep>({ ...head, action: 'phone' }, { ...head, action: 'price-visit', price: 50_000 }),
  );
};
