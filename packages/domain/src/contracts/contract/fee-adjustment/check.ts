import { type Message, msg } from '@perennial/messages/message';
import type { FieldFault } from '../../../errors.ts';
import { duplicateFaults } from '../../../input/pairs.ts';
import { itemsOf, memberOf, salvage } from '../../../input/salvage.ts';
import { metrics } from '../../metrics/dictionary.ts';
import { msOf } from '../duration/parse.ts';
import { shareOf } from './normalize.ts';
import { type BandFile, feeAdjustmentFile, termFile } from './schema.ts';

const fields = feeAdjustmentFile.partial();
const termFields = termFile.partial();

const shareFaults = (value: unknown, path: string): FieldFault[] => {
  const [isPercent, isMilli] = ['percent', 'milliPct'].map((name) => memberOf(value, name) !== undefined);
  if (isPercent && isMilli)
    return [
      {
        path: `${path}/milliPct`,
        code: 'either',
        ...msg('input.either', { text: 'percent', ms: 'milliPct' }),
      },
    ];
  if (isPercent || isMilli) return [];
  const message = msg('contract.percentRequired');
  return [{ path: `${path}/percent`, code: 'missing', ...message }];
};

const startOf = ({ from, fromMs }: BandFile): number | undefined =>
  typeof from === 'string' ? msOf(from) : (from ?? fromMs);

/** Whether the start of a band is written as its figure is measured. */
const unitFaults = ({ from, fromMs }: BandFile, isTime: boolean, path: string): FieldFault[] => {
  const isText = typeof from === 'string' || fromMs !== undefined;
  if ((from === undefined && fromMs === undefined) || isText === isTime) return [];
  const message = isTime ? msg('contract.metricIsTime') : msg('contract.metricIsNumber');
  return [{ path: `${path}/from`, code: 'unit', ...message }];
};

const bandsFaults = (bands: BandFile[], isTime: boolean, path: string): FieldFault[] => [
  ...bands.flatMap((band, i) => unitFaults(band, isTime, `${path}/${i}`)),
  ...duplicateFaults(
    bands.map((band) => `${startOf(band) ?? 'the lowest figure'}`),
    (i) => `${path}/${i}/from`,
    () => msg('contract.duplicateBand'),
  ),
  ...(bands.some((band) => startOf(band) === undefined)
    ? []
    : [
        {
          path,
          code: 'lowest',
          ...msg('contract.lowestBand'),
        },
      ]),
];

const termFaults = (value: unknown, path: string): FieldFault[] => {
  const read = salvage(termFields, value);
  if (!read) return [];
  const { given, fields: term } = read;
  const bands = itemsOf(memberOf(value, 'bands'));
  if (!given.has('metric') && !given.has('bands')) return shareFaults(value, path);
  const alone = (there: string, missing: string, remedy: Message): FieldFault[] =>
    given.has(there) && !given.has(missing)
      ? [{ path: `${path}/${missing}`, code: 'missing', ...msg('input.requiredWith', { hint: remedy }) }]
      : [];
  return [
    ...alone('metric', 'bands', msg('contract.bandsRequired')),
    ...alone('bands', 'metric', msg('contract.metricRequired')),
    ...['percent', 'milliPct']
      .filter((name) => given.has(name))
      .map((name) => ({
        path: `${path}/${name}`,
        code: 'either',
        ...msg('contract.bandsOrPercent'),
      })),
    ...bands.flatMap((band, i) => shareFaults(band, `${path}/bands/${i}`)),
    ...(term.bands && term.metric
      ? bandsFaults(term.bands, metrics[term.metric].unit === 'duration', `${path}/bands`)
      : []),
  ];
};

/** Rules across the terms of a formula and the rest of the file. */
export const feeAdjustmentFaults = (value: unknown, hasFee: boolean): FieldFault[] => {
  const read = salvage(fields, value);
  if (!read) return [];
  const { atLeast, atMost } = read.fields;
  const terms = itemsOf(memberOf(value, 'terms'));
  const limits = (['atLeast', 'atMost'] as const).filter((name) => read.given.has(name));
  return [
    ...(hasFee ? [] : [{ path: '', code: 'noFee', ...msg('contract.noFee') }]),
    ...duplicateFaults(
      terms.map((term) => salvage(termFields, term)?.fields.id),
      (i) => `/terms/${i}/id`,
      (id) => msg('contract.duplicateTerm', { id }),
    ),
    ...terms.flatMap((term, i) => termFaults(term, `/terms/${i}`)),
    ...limits.flatMap((name) => shareFaults(memberOf(value, name), `/${name}`)),
    ...(atLeast && atMost && shareOf(atMost).milliPct < shareOf(atLeast).milliPct
      ? [{ path: '/atMost', code: 'order', ...msg('contract.belowAtLeast') }]
      : []),
  ].map((fault) => ({ ...fault, path: `/feeAdjustment${fault.path}` }));
};
