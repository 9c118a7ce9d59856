/** Reads the notation of `treeOf` for bands and overruns, to word them with their currency. */
import type { Locale } from '@perennial/messages/translate';
import { type Amount, bandText, overrunText } from '../contract-terms.ts';

const amountOf = (text: string): Amount => {
  const [, percent, period] = /^(\S+) % of a (\w+)'s fee$/.exec(text) ?? [];
  return period ? { milliPct: Math.round(Number(percent) * 1_000), period } : { fixed: Number(text) };
};

/** Unlike a contract file, the notation has fractions of a second. */
const msOf = (text: string): number => {
  const [, hours = 0, minutes = 0, seconds = 0] = /^(?:(\d+)h)?(?:(\d+)m)?(?:([\d.]+)s)?$/.exec(text) ?? [];
  return Math.round(((Number(hours) * 60 + Number(minutes)) * 60 + Number(seconds)) * 1_000);
};

/** Undefined for any other value. */
export const creditNotationText = (
  path: string,
  text: string,
  wording: { currency: string; locale: Locale },
): string | undefined => {
  if (!/^\/credits\/.*\/(bands|perOverrun)$/.test(path)) return undefined;
  const [, below, over, granted = ''] = /^(?:below (\S+)%|over (\S+)): (.*)$/.exec(text) ?? [];
  if (below) return bandText({ below: Number(below), amount: amountOf(granted) }, wording);
  if (over) return bandText({ overMs: msOf(over), amount: amountOf(granted) }, wording);
  const [, amount = '', every, time] = /^(.*) per (\S+)(?: \((wall) time\))?$/.exec(text) ?? [];
  return every && overrunText({ amount: amountOf(amount), everyMs: msOf(every), time }, wording);
};
