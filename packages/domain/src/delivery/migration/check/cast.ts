/** Classifies the conversion from a value's type to a target column. */

import { type Message, messageOf, msg } from '@perennial/messages/message';
import type { ColumnInfo, ValueKind } from '../schema-info/rules.ts';
import { canonicalOf, otherOf } from '../value/canonical.ts';
import { conversionOf, isSetToArray } from '../value/conversion.ts';
import { isInterval } from '../value/interval.ts';
import { Trace } from '../value/trace.ts';
import { type Form, longest, type TypeForm } from './form.ts';
import { digitsOf, floatDigits, fractionOf, integerRange } from './numbers.ts';

/**
 * `narrow`: values that do not fit are quarantined. `lossy`: values change. `parse`: text is parsed row by
 * row. `unbounded`: the length is unknown. `never`: no conversion exists. `unknown`: the target decides.
 */
export type Fit = 'exact' | 'narrow' | 'lossy' | 'parse' | 'unbounded' | 'never' | 'unknown';
export type Cast = { fit: 'exact' } | { fit: Exclude<Fit, 'exact'>; why: Message; remedy?: Message };

const exact: Cast = { fit: 'exact' };
const cast = (fit: Exclude<Fit, 'exact'>, why: Message, remedy?: Message): Cast => ({
  fit,
  why,
  ...(remedy === undefined ? {} : { remedy }),
});

/** MySQL's spatial types, which are read as bytes. */
const spatial = /^(geom|(multi)?(point|linestring|polygon)$)/;

const zoneRemedy = msg('remedy.timeZone');
const dateRemedy = msg('remedy.dateFormat');
const codesRemedy = msg('remedy.booleanCodes');

const toText = (from: TypeForm, to: ColumnInfo): Cast => {
  if (from.kind === 'bytes') return cast('never', msg('cast.bytes'), msg('remedy.bytea'));
  if (to.length === undefined) return exact;
  const most = longest(from);
  if (most === undefined) return cast('unbounded', msg('cast.mayBeLonger', { from: from.type, to: to.type }));
  return most <= to.length ? exact : cast('narrow', msg('cast.tooLong', { length: most, to: to.type }));
};

const toInteger = (from: TypeForm, to: ColumnInfo): Cast => {
  const room = integerRange(to);
  if (from.kind === 'integer' && from.range) {
    const fits = from.range.min >= room.min && from.range.max <= room.max;
    return fits
      ? exact
      : cast(
          'narrow',
          msg('cast.range', {
            from: from.type,
            min: String(from.range.min),
            max: String(from.range.max),
            to: to.type,
          }),
        );
  }
  if (from.kind === 'decimal') {
    if (from.scale !== 0) return cast('lossy', msg('cast.dropsDecimals', { from: from.type, to: to.type }));
    const digits = from.precision ?? Number.POSITIVE_INFINITY;
    return digits < digitsOf(room)
      ? exact
      : cast('narrow', msg('cast.exceedsRange', { from: from.type, to: to.type }));
  }
  if (from.kind === 'float') return cast('lossy', msg('cast.rounds', { from: from.type, to: to.type }));
  if (from.kind === 'text') return cast('parse', msg('cast.parsed', { to: to.type }));
  return cast('never', msg('cast.notInteger', { from: from.type }), msg('remedy.codesOrOther'));
};

const toDecimal = (from: TypeForm, to: ColumnInfo): Cast => {
  const scale = to.scale ?? 0;
  const whole = to.precision === undefined ? Number.POSITIVE_INFINITY : to.precision - scale;
  if (from.kind === 'integer' && from.range)
    return digitsOf(from.range) <= whole
      ? exact
      : cast('narrow', msg('cast.digits', { from: from.type, digits: digitsOf(from.range), to: to.type }));
  if (from.kind === 'decimal') {
    if (to.precision === undefined) return exact;
    if (from.scale === undefined || from.scale > scale)
      return cast('lossy', msg('cast.moreDecimals', { from: from.type, to: to.type }));
    const digits = from.precision === undefined ? Number.POSITIVE_INFINITY : from.precision - from.scale;
    return digits <= whole
      ? exact
      : cast('narrow', msg('cast.integerDigits', { from: from.type, to: to.type }));
  }
  if (from.kind === 'float')
    return to.precision === undefined
      ? exact
      : cast('lossy', msg('cast.anyDecimals', { from: from.type, to: to.type, scale }));
  if (from.kind === 'text') return cast('parse', msg('cast.parsed', { to: to.type }));
  return cast('never', msg('cast.notNumber', { from: from.type }), msg('remedy.codesOrOther'));
};

const toFloat = (from: TypeForm, to: ColumnInfo): Cast => {
  const kept = floatDigits(to.type);
  const digits =
    from.kind === 'integer' && from.range
      ? digitsOf(from.range)
      : from.kind === 'decimal'
        ? (from.precision ?? Number.POSITIVE_INFINITY)
        : from.kind === 'float'
          ? floatDigits(from.type)
          : undefined;
  if (digits !== undefined)
    return digits <= kept
      ? exact
      : cast('lossy', msg('cast.precision', { to: to.type, kept, from: from.type }));
  if (from.kind === 'text') return cast('parse', msg('cast.parsed', { to: to.type }));
  return cast('never', msg('cast.notNumber', { from: from.type }), msg('remedy.codesOrOther'));
};

const toTime = (from: TypeForm, to: ColumnInfo): Cast => {
  if (from.kind === 'text')
    return cast('parse', msg('cast.parsed', { to: to.type }), to.kind === 'time' ? undefined : dateRemedy);
  if (from.kind === 'integer')
    return cast('never', msg('cast.needsFormat', { from: from.type, to: to.type }), dateRemedy);
  const order: ValueKind[] = ['date', 'timestamp', 'timestamptz'];
  if (from.kind === 'time' || to.kind === 'time')
    return from.kind === to.kind
      ? fraction(from, to)
      : order.includes(from.kind) && to.kind === 'time' && from.kind !== 'date'
        ? cast('lossy', msg('cast.dropsDate', { to: to.type }))
        : cast('never', msg('cast.impossible', { from: from.type, to: to.type }), msg('remedy.otherColumn'));
  if (!order.includes(from.kind))
    return cast('never', msg('cast.impossible', { from: from.type, to: to.type }), msg('remedy.otherColumn'));
  if (to.kind === 'date')
    return from.kind === 'date' ? exact : cast('lossy', msg('cast.dropsTime', { to: to.type }));
  if (to.kind === 'timestamp' && from.kind === 'timestamptz')
    return cast('lossy', msg('cast.dropsZone', { to: to.type }));
  return from.kind === 'date' ? exact : fraction(from, to);
};

const fraction = (from: TypeForm, to: ColumnInfo): Cast => {
  const [has, keeps] = [fractionOf(from.type), fractionOf(to.type)];
  return has <= keeps ? exact : cast('lossy', msg('cast.fraction', { to: to.type, keeps, has }));
};

const toBits = (from: TypeForm, to: ColumnInfo): Cast => {
  if (from.kind !== 'bits')
    return cast('never', msg('cast.impossible', { from: from.type, to: to.type }), msg('remedy.otherColumn'));
  if (from.length === to.length || /varying|varbit/i.test(to.type)) {
    const fits = to.length === undefined || (from.length !== undefined && from.length <= to.length);
    return fits ? exact : cast('narrow', msg('cast.mayBeLonger', { from: from.type, to: to.type }));
  }
  return cast(
    'never',
    msg('cast.otherLength', { from: from.type, to: to.type }),
    msg('remedy.changeTargetColumn'),
  );
};

const toBoolean = (from: TypeForm, to: ColumnInfo): Cast => {
  if (from.kind === 'boolean' || (from.kind === 'bits' && from.length === 1)) return exact;
  if (from.kind === 'integer')
    return cast('narrow', msg('cast.onlyZeroOne', { from: from.type, to: to.type }));
  if (from.kind === 'text') return cast('parse', msg('cast.parsed', { to: to.type }), codesRemedy);
  return cast('never', msg('cast.impossible', { from: from.type, to: to.type }), codesRemedy);
};

const toOwn = (from: TypeForm, to: ColumnInfo): Cast => {
  if (from.kind === to.kind) return exact;
  if (from.kind === 'text' && (to.kind === 'uuid' || to.kind === 'json'))
    return cast('parse', msg('cast.parsed', { to: to.type }));
  return cast(
    'never',
    msg('cast.impossible', { from: from.type, to: to.type }),
    to.kind === 'boolean' ? codesRemedy : msg('remedy.otherColumn'),
  );
};

const needsZone = (from: TypeForm, to: ColumnInfo): boolean =>
  to.kind === 'timestamptz' && (from.kind === 'timestamp' || from.kind === 'date');

/** Returns the loader's error if the literal is invalid for the column. */
const literalFault = (text: string, to: ColumnInfo): Message | undefined => {
  const trace = new Trace();
  canonicalOf(to, { clock: undefined, lossy: false })(text, trace);
  return trace.fault && messageOf(trace.fault);
};

/** Cast to an enum. Undefined if the incoming values are unknown. */
const toLabels = (from: Form, to: ColumnInfo & { labels: string[] }): Cast | undefined => {
  const there = msg('cast.labels', { to: to.type, labels: to.labels.map((label) => `"${label}"`) });
  if ('literal' in from)
    return to.labels.includes(from.literal)
      ? exact
      : cast(
          'never',
          msg('cast.unknownLabel', { value: from.literal, allowed: there }),
          msg('remedy.allowedValue'),
        );
  const remedy = msg('remedy.mapCodes');
  if (from.labels === undefined)
    return from.kind === 'text'
      ? cast('parse', msg('cast.parsedLabels', { to: to.type, allowed: there }), remedy)
      : undefined;
  const missing = from.labels.filter((label) => !to.labels.includes(label));
  return missing.length === 0
    ? exact
    : cast(
        'narrow',
        msg('cast.missingLabels', { allowed: there, labels: missing.map((label) => `"${label}"`) }),
        remedy,
      );
};

/** `zoned`: the plan sets a time zone for zoneless timestamps. */
export const castOf = (from: Form, to: ColumnInfo, zoned: boolean): Cast => {
  const listed = to.labels && toLabels(from, { ...to, labels: to.labels });
  if (listed) return listed;
  if ('literal' in from) {
    const fault = literalFault(from.literal, to);
    return fault === undefined
      ? exact
      : cast('never', msg('cast.literal', { value: from.literal, why: fault }), msg('remedy.otherValue'));
  }
  if (isSetToArray(from, to)) return exact;
  if (from.kind === 'bits' && conversionOf(from, to)) {
    const range = { min: 0n, max: 2n ** BigInt(from.length ?? 64) - 1n };
    return castOf({ kind: 'integer', type: from.type, range }, to, zoned);
  }
  if (to.kind === 'bytes' && spatial.test(from.type)) return exact;
  if (to.type === 'inet' && /^inet[46]$/.test(from.type)) return exact;
  if (from.kind === 'text' && !isInterval(to) && otherOf(to, false))
    return cast('parse', msg('cast.parsed', { to: to.type }));
  if (isInterval(to) && from.kind === 'time' && !/with time zone/.test(from.type)) return exact;
  if (to.kind === 'other' || from.kind === 'other')
    return from.type === to.type || (from.kind === 'other' && to.kind === 'text' && to.length === undefined)
      ? exact
      : cast('unknown', msg('cast.unknown', { from: from.type, to: to.type }));
  if (needsZone(from, to) && !zoned)
    return cast('never', msg('cast.noZone', { from: from.type }), zoneRemedy);
  if (to.kind === 'text') return toText(from, to);
  if (to.kind === 'integer') return toInteger(from, to);
  if (to.kind === 'decimal') return toDecimal(from, to);
  if (to.kind === 'float') return toFloat(from, to);
  if (to.kind === 'bits') return toBits(from, to);
  if (to.kind === 'boolean') return toBoolean(from, to);
  if (to.kind === 'bytes' || to.kind === 'uuid' || to.kind === 'json') return toOwn(from, to);
  return toTime(from, to);
};
