import { formatDuration } from '@perennial/domain/contracts/contract/duration/format';
import type { Codec } from './fields.ts';

export const scaled = (factor: number): Codec => ({
  read: (value) => String(Number(value) / factor),
  write: (text) => Math.round(Number(text) * factor),
});

/** A duration that a file may hold as milliseconds or as text, such as `90m`. */
export const durationText: Codec = {
  read: (value) => (typeof value === 'number' ? formatDuration(value) : String(value)),
  write: (text) => text.trim(),
};

/** Names or paths between commas. They may contain spaces. */
export const commaList: Codec = {
  read: (value) => [value].flat().join(', '),
  write: (text) =>
    text
      .split(/[,，、]/)
      .map((name) => name.trim())
      .filter(Boolean),
};

/** `name=value` pairs. */
export const assignments = (joiner: string, separator: RegExp): Codec => ({
  read: (value) =>
    Object.entries(value ?? {})
      .map((pair) => pair.join('='))
      .join(joiner),
  write: (text) =>
    Object.fromEntries(
      text
        .split(separator)
        .filter((pair) => pair.trim() !== '')
        .map((pair) => {
          const [name = '', ...value] = pair.split('=');
          return [name.trim(), value.join('=').trim()];
        }),
    ),
});
