/** Changes to who is on call. They are kept as fixed periods, so they stay put when the rotation changes. */
import { msg } from '@perennial/messages/message';
import { z } from 'zod';
import { registerId } from '../../customers/register/id.ts';
import type { Rota } from '../../customers/register/schema.ts';
import { DomainError, invalidField } from '../../errors.ts';
import { closed } from '../../input/closed.ts';
import { rule } from '../../input/rule.ts';
import { shiftsOf } from './shifts.ts';

const yearMs = 366 * 86_400_000;
const maxOverrides = 500;
const instant = z.iso.datetime({ offset: true });

export const period = closed({ from: instant, to: instant, person: registerId }).refine(
  ({ from, to }) => Date.parse(to) > Date.parse(from),
  {
    path: ['to'],
    ...rule('input.afterFrom', { from: 'from' }),
  },
);
export type Period = z.infer<typeof period>;

/** Who makes the change. Somebody who does not manage rotas can only give away or take over duty of their own rota. */
export type Changer = { person: string; manages: boolean };

/** The past is a record of who was paged, and stays as it was. */
const fromNow = (one: Period, now: number, path: string): Period => {
  if (Date.parse(one.to) <= now) throw invalidField(path, 'range', msg('rota.past'));
  if (Date.parse(one.to) > now + yearMs) throw invalidField(path, 'range', msg('rota.tooFar'));
  return Date.parse(one.from) < now ? { ...one, from: new Date(now).toISOString() } : one;
};

/** Who is on call in the period as things stand. */
export const holdersOf = (rota: Rota, { from, to }: Pick<Period, 'from' | 'to'>): (string | undefined)[] => [
  ...new Set(shiftsOf(rota, Date.parse(from), Date.parse(to)).map(({ person }) => person)),
];

const requireParty = (by: Changer, isParty: boolean): void => {
  if (!by.manages && !isParty) throw new DomainError('auth.forbidden', msg('rota.notYours'));
};

/** The first override that covers an instant wins, so new ones go first. The oldest that are over make room. */
const withOverrides = (rota: Rota, added: Period[], now: number): Rota => {
  const swaps = [...added, ...rota.swaps];
  const over = swaps
    .filter(({ to }) => Date.parse(to) <= now)
    .sort((a, b) => Date.parse(a.to) - Date.parse(b.to));
  const dropped = over.slice(0, Math.max(0, swaps.length - maxOverrides));
  if (swaps.length - dropped.length > maxOverrides)
    throw invalidField('', 'too_big', msg('rota.tooMany', { max: maxOverrides }));
  return { ...rota, swaps: swaps.filter((one) => !dropped.includes(one)) };
};

export const addOverride = (rota: Rota, given: Period, by: Changer, now: number): Rota => {
  const wanted = fromNow(given, now, '/to');
  const holders = holdersOf(rota, wanted);
  const takesOver = wanted.person === by.person && rota.people.includes(by.person);
  requireParty(by, takesOver || holders.every((one) => one === by.person));
  return withOverrides(rota, [wanted], now);
};

/** Each period names who has it now, so that a swap which was agreed on an outdated schedule is refused. */
export const swapShifts = (rota: Rota, given: readonly [Period, Period], by: Changer, now: number): Rota => {
  const [a, b] = [fromNow(given[0], now, '/shifts/0/to'), fromNow(given[1], now, '/shifts/1/to')];
  requireParty(by, [a.person, b.person].includes(by.person));
  if (a.person === b.person) throw invalidField('/shifts/1/person', 'same', msg('rota.samePerson'));
  for (const one of [a, b])
    if (holdersOf(rota, one).some((holder) => holder !== one.person))
      throw new DomainError('register.conflict', msg('rota.notOnCall', one));
  return withOverrides(
    rota,
    [
      { ...a, person: b.person },
      { ...b, person: a.person },
    ],
    now,
  );
};

/** One that has begun ends now. */
export const endOverride = (rota: Rota, given: Period, by: Changer, now: number): Rota => {
  const same = (one: Period): boolean =>
    one.person === given.person &&
    Date.parse(one.from) === Date.parse(given.from) &&
    Date.parse(one.to) === Date.parse(given.to);
  if (!rota.swaps.some(same)) throw new DomainError('notFound', msg('rota.noOverride'));
  const rest = fromNow(given, now, '/to');
  const begun = Date.parse(given.from) < now ? [{ ...given, to: rest.from }] : [];
  const next = { ...rota, swaps: rota.swaps.flatMap((one) => (same(one) ? begun : [one])) };
  requireParty(by, given.person === by.person || holdersOf(next, rest).every((one) => one === by.person));
  return next;
};
