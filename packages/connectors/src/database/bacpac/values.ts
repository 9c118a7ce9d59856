/** Decodes SQL Server's native binary values to the text that PostgreSQL reads. Numbers are little-endian. */

import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import type { Field } from '@perennial/domain/delivery/migration/row/rules';
import { floatText } from '../float-text.ts';

export type Decode = (bytes: Buffer) => Field;

export const binary: Decode = (bytes) => ({ bytes: Uint8Array.from(bytes), undecodable: false });

/** The export writes all text as UTF-16, whatever the column's code page is. */
export const text: Decode = (bytes) => {
  const value = bytes.toString('utf16le');
  const isValid = bytes.length % 2 === 0 && value.isWellFormed();
  return isValid ? value : { bytes: Uint8Array.from(bytes), undecodable: true };
};

export const xml: Decode = (bytes) =>
  text(bytes[0] === 0xff && bytes[1] === 0xfe ? bytes.subarray(2) : bytes);

const scaled = (units: bigint, scale: number): string => {
  const digits = (units < 0n ? -units : units).toString().padStart(scale + 1, '0');
  const sign = units < 0n ? '-' : '';
  return scale === 0 ? sign + digits : `${sign}${digits.slice(0, -scale)}.${digits.slice(-scale)}`;
};

/** Precision, scale, sign (1 is positive), then 128 bits. */
export const decimal: Decode = (bytes) => {
  const units = (bytes.readBigUInt64LE(11) << 64n) | bytes.readBigUInt64LE(3);
  return scaled(bytes[2] === 0 ? -units : units, bytes.readUInt8(1));
};

/** The more significant half comes first. */
export const money: Decode = (bytes) =>
  scaled((BigInt(bytes.readInt32LE(0)) << 32n) | BigInt(bytes.readUInt32LE(4)), 4);

export const smallMoney: Decode = (bytes) => scaled(BigInt(bytes.readInt32LE()), 4);

export const real: Decode = (bytes) => floatText(bytes.readFloatLE());

/** The first three groups are little-endian. */
export const guid: Decode = (bytes) => {
  const reversed = (from: number, to: number): string =>
    Buffer.from(bytes.subarray(from, to)).reverse().toString('hex');
  const rest = [bytes.toString('hex', 8, 10), bytes.toString('hex', 10)];
  return [reversed(0, 4), reversed(4, 6), reversed(6, 8), ...rest].join('-');
};

const year1 = Date.parse('0001-01-01T00:00:00Z');
const year1900 = Date.parse('1900-01-01T00:00:00Z');

const timestampAt = (ms: number): string => new Date(ms).toISOString().slice(0, -1).replace('T', ' ');

/** Days, then 1/300 seconds, which SQL Server shows rounded to milliseconds. */
export const datetime: Decode = (bytes) =>
  timestampAt(year1900 + bytes.readInt32LE(0) * dayMs + Math.round((bytes.readUInt32LE(4) * 10) / 3));

export const smallDatetime: Decode = (bytes) =>
  timestampAt(year1900 + bytes.readUInt16LE(0) * dayMs + bytes.readUInt16LE(2) * 60_000).slice(0, 19);

export const date = (bytes: Buffer): string =>
  timestampAt(year1 + bytes.readUIntLE(0, 3) * dayMs).slice(0, 10);

/** In units of 100 ns, whatever the column's precision is. */
export const time = (bytes: Buffer): string => {
  const ticks = bytes.readUIntLE(0, 5);
  const fraction = `.${String(ticks % 1e7).padStart(7, '0')}`.replace(/\.?0*$/, '');
  return timestampAt(Math.floor(ticks / 1e7) * 1_000).slice(11, 19) + fraction;
};

export const datetime2 = (bytes: Buffer): string => `${date(bytes.subarray(5))} ${time(bytes)}`;

/** Stored in UTC. The offset that follows has no place in a PostgreSQL timestamptz. */
export const datetimeOffset: Decode = (bytes) => `${datetime2(bytes)}+00`;
