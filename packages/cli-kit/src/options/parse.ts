/** Parsers of single option values. They throw `InvalidArgumentError`. */
import { InvalidArgumentError } from '@commander-js/extra-typings';
import { t } from '../language.ts';

export const wholeNumber = (text: string): number => {
  if (/^\d{1,9}$/.test(text)) return Number(text);
  throw new InvalidArgumentError(t('option.wholeNumber'));
};

/** An ISO 8601 time with an offset, or an offset from now: `+30m`, `+2h`, `+1d`. */
export const instant = (text: string, now: number): string => {
  const [, count, unit] = /^\+(\d{1,4})([mhd])$/.exec(text) ?? [];
  const minutes = unit === 'm' ? 1 : unit === 'h' ? 60 : 1440;
  if (count !== undefined) return new Date(now + Number(count) * minutes * 60_000).toISOString();
  if (/^\d{4}-\d\d-\d\dT.*(Z|[+-]\d\d:\d\d)$/.test(text) && !Number.isNaN(Date.parse(text))) return text;
  throw new InvalidArgumentError(t('option.instant'));
};

export const dateOrInstant = (text: string, now: number): string => {
  if (!/^\d{4}-\d\d-\d\d$/.test(text)) return instant(text, now);
  const at = Date.parse(`${text}T00:00:00Z`);
  if (!Number.isNaN(at) && new Date(at).toISOString().startsWith(text)) return text;
  throw new InvalidArgumentError(t('option.date'));
};

/** The parts of `A | B | C`. */
export const barSeparated = (text: string): string[] => text.split('|').map((part) => part.trim());

/** `KIND=pass` or `KIND=fail`, with an optional note after a colon. */
export const checkResult = (text: string): { kind: string; result: string; note?: string } => {
  const [, kind, result, note] = /^([a-z]+)=(pass|fail)(?::(.+))?$/s.exec(text) ?? [];
  if (kind && result) return { kind, result, note: note?.trim() || undefined };
  throw new InvalidArgumentError(t('option.check'));
};

/** For an enum that only the API validates, which then names the allowed values. */
export const unchecked = <Value extends string>(text: string): Value => text as Value;

export const decimal = (text: string): number => {
  if (/^\d+(\.\d+)?$/.test(text)) return Number(text);
  throw new InvalidArgumentError(t('option.number'));
};

export const yesNo = (text: string): boolean => {
  if (text === 'yes' || text === 'no') return text === 'yes';
  throw new InvalidArgumentError(t('option.yesOrNo'));
};
