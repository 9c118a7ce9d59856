import { msg } from '@perennial/messages/message';
import type { FieldFault } from '../../../errors.ts';
import { isObject } from '../../../input/is-object.ts';
import { duplicateFaults, pairFaults } from '../../../input/pairs.ts';
import { itemsOf, memberOf, membersOf, salvage } from '../../../input/salvage.ts';
import { availabilityClock } from '../../../prevention/availability/rules.ts';
import { either } from '../duration/either.ts';
import { type AmountFile, type BandFile, clauseFile } from './schema.ts';

const fields = clauseFile.partial();

/** `target` is the contract's availability target. */
type Surroundings = { hasFee: boolean; clocks: readonly string[]; target: number | undefined };

const feeFaults = (amount: AmountFile | undefined, path: string, hasFee: boolean): FieldFault[] =>
  amount && !('fixed' in amount) && !hasFee
    ? [
        {
          path: `${path}/${'milliPct' in amount ? 'milliPct' : 'percentOfPeriodFee'}`,
          code: 'noFee',
          ...msg('contract.creditNeedsFee'),
        },
      ]
    : [];

const bandFaults = (
  bands: BandFile[],
  clocks: string[],
  path: string,
  { hasFee, target = 100 }: Surroundings,
): FieldFault[] => {
  const isByAvailability = bands[0]?.below !== undefined;
  const ofBand = ({ below, over, overMs, amount }: BandFile, at: string): FieldFault[] => {
    const limits = [below, over, overMs].filter((limit) => limit !== undefined);
    if (limits.length !== 1 || isByAvailability !== (below !== undefined))
      return [{ path: at, code: 'either', ...msg('contract.bandLimit') }];
    if (below !== undefined && clocks.join() !== availabilityClock)
      return [{ path: `${at}/below`, code: 'notAvailability', ...msg('contract.bandClock') }];
    if (below !== undefined && below > target)
      return [
        {
          path: `${at}/below`,
          code: 'aboveTarget',
          ...msg('contract.bandAboveTarget', { target: `${target}` }),
        },
      ];
    return feeFaults(amount, `${at}/amount`, hasFee);
  };
  return [
    ...bands.flatMap((band, i) => ofBand(band, `${path}/${i}`)),
    ...duplicateFaults(
      bands.map(({ below, over, overMs }) => (below ?? either(over, overMs))?.toString()),
      (i) => `${path}/${i}`,
      () => msg('contract.duplicateBand'),
    ),
  ];
};

const emptyFaults = (clause: unknown, path: string): FieldFault[] => {
  if (!isObject(clause) || clause.bands !== undefined || clause.perOverrun !== undefined) return [];
  const message = msg('contract.creditEmpty');
  if (clause.amount === undefined) return [{ path: `${path}/amount`, code: 'missing', ...message }];
  return memberOf(clause.amount, 'fixed') === 0
    ? [{ path: `${path}/amount/fixed`, code: 'too_small', ...message }]
    : [];
};

const capFaults = (caps: unknown, hasFee: boolean): FieldFault[] =>
  ['monthPercent', 'yearPercent']
    .filter((name) => !hasFee && memberOf(caps, name) !== undefined)
    .map((name) => ({ path: `/credits/caps/${name}`, code: 'noFee', ...msg('contract.capNeedsFee') }));

const ofClause = (value: unknown, path: string, around: Surroundings): FieldFault[] => {
  const { hasFee, clocks } = around;
  const { amount, bands = [], perOverrun, on } = salvage(fields, value)?.fields ?? {};
  const overrun = membersOf(memberOf(value, 'perOverrun')).map(([name]) => name);
  return [
    ...(overrun.length > 0
      ? pairFaults(new Set(overrun), `${path}/perOverrun`, 'every', '1h', 'exactly one')
      : []),
    ...emptyFaults(value, path),
    ...feeFaults(amount, `${path}/amount`, hasFee),
    ...bandFaults(bands, on?.clocks ?? [], `${path}/bands`, around),
    ...feeFaults(perOverrun?.amount, `${path}/perOverrun/amount`, hasFee),
    ...(on?.clocks ?? []).flatMap((name, i) =>
      clocks.includes(name)
        ? []
        : [
            {
              path: `${path}/on/clocks/${i}`,
              code: 'unknown',
              ...msg('contract.unknownClock', {
                name,
                clocks: clocks.length > 0 ? clocks : msg('list.none'),
              }),
            },
          ],
    ),
  ];
};

/** Rules across the credit clauses and the rest of the file. */
export const creditFaults = (value: unknown, around: Surroundings): FieldFault[] => {
  const clauses = itemsOf(memberOf(value, 'clauses'));
  return [
    ...duplicateFaults(
      clauses.map((clause) => salvage(fields, clause)?.fields.id),
      (i) => `/credits/clauses/${i}/id`,
      (id) => msg('contract.duplicateClause', { id }),
    ),
    ...clauses.flatMap((clause, i) => ofClause(clause, `/credits/clauses/${i}`, around)),
    ...capFaults(memberOf(value, 'caps'), around.hasFee),
  ];
};
