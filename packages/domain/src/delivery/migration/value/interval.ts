import type { ColumnInfo } from '../schema-info/rules.ts';
import { unlimited } from './text.ts';
import type { Canonical } from './trace.ts';

const clocked = /^(-?)0*(\d+):([0-5]\d:[0-5]\d)(?:\.(\d{1,6}))?$/;

/** PostgreSQL's interval can hold MySQL's `time` range of ±838 hours. */
export const isInterval = ({ type }: Pick<ColumnInfo, 'type'>): boolean => type === 'interval';

/** Normalises `HH:mm:ss` intervals. Other notations are passed to the server unchanged. */
export const canonicalInterval: Canonical = (text, trace) => {
  const [, sign, hours = '', rest = '', fraction = ''] = clocked.exec(text) ?? [];
  if (sign === undefined) return unlimited(text, trace);
  const digits = fraction.replace(/0+$/, '');
  const length = `${hours.padStart(2, '0')}:${rest}${digits === '' ? '' : `.${digits}`}`;
  return /[1-9]/.test(length) ? `${sign}${length}` : length;
};
