import { msg } from '@perennial/messages/message';
import { floatOf } from './float.ts';
import type { Canonical } from './trace.ts';

const double = floatOf('double precision');

/** MySQL's storage format: a 4-byte SRID, then little-endian WKB of type 1 with two doubles. */
const mysqlPoint = /^\\x([0-9a-f]{8})0101000000([0-9a-f]{32})$/;
const pair = /^\s*(?:point\s*)?\(?\s*([^\s,()]+)\s*[\s,]\s*([^\s,()]+)\s*\)?\s*$/i;

/** Takes MySQL's POINT, `(x,y)`, `x,y` and `POINT(x y)`. */
export const pointOf =
  (lossy: boolean): Canonical =>
  (text, trace) => {
    const [, srid, hex] = mysqlPoint.exec(text) ?? [];
    if (srid !== undefined && srid !== '00000000') {
      if (!lossy) return trace.refuse('value.precision', msg('row.srid'));
      trace.lost = true;
    }
    const bytes = hex === undefined ? undefined : Buffer.from(hex, 'hex');
    const numbers = bytes ? [0, 8].map((at) => `${bytes.readDoubleLE(at)}`) : pair.exec(text)?.slice(1);
    if (numbers === undefined) return trace.refuse('value.float', msg('row.notPoint'));
    const printed = numbers.map((number) => double(number, trace));
    return printed.includes(null) ? null : `(${printed.join(',')})`;
  };
