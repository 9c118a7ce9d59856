/** Picks a name in the reader's language, or else in the other one. */
import type { Locale } from '../translate.ts';

export type Named = { name?: string | undefined; nameZh?: string | undefined };
export type Titled = { title?: string | undefined; titleZh?: string | undefined };

export const localName = <Row extends Named>({ name, nameZh }: Row, locale: Locale): string | Row['name'] =>
  (locale === 'en' ? name || nameZh : nameZh) || name;

export const localTitle = ({ title, titleZh }: Titled, locale: Locale): string | undefined =>
  localName({ name: title, nameZh: titleZh }, locale);

/** `a, b, c` or `甲、乙、丙`. */
export const listText = (names: readonly string[], locale: Locale): string =>
  names.join(locale === 'en' ? ', ' : '、');
