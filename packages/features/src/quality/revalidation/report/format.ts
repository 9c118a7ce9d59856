import type { Bilingual } from '@perennial/domain/quality/requirement/rules';
import { validationMessages } from '@perennial/messages/quality/validation';
import type { Locale } from '@perennial/messages/translate';
import { formatter } from '@perennial/report-layout/quarterly-report/format';
import { packMessages } from '../messages.ts';
import type { Deviation, Pack } from '../rules/pack.ts';
import type { Note } from '../rules.ts';

export const packFormatter = ({ timeZone }: Pack, lang: Locale) => {
  const { at, zone, list, localized } = formatter(lang, timeZone);
  const t = packMessages(lang);
  return {
    lang,
    t,
    v: validationMessages(lang),
    at,
    zone,
    list,
    localized,
    /** The first few, and how many more there are. */
    some: (names: readonly string[], max = 4): string =>
      names.length > max
        ? t('andMore', { names: list(names.slice(0, max)), count: names.length - max })
        : list(names),
    requirement: ({ key, title }: { key: string; title: Bilingual }): string => `${key} ${localized(title)}`,
    deviation: ({ test = '', title }: Deviation): string => `${test} ${localized(title)}`.trim(),
    note: (one: Note): string => `${one.text} (${one.by.name}, ${at(one.at)})`,
  };
};
export type PackFormatter = ReturnType<typeof packFormatter>;
