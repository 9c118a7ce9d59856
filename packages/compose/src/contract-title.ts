import type { Locale } from '@perennial/messages/translate';

export type Titled = { title?: string | undefined; titleZh?: string | undefined };

/** In the reader's language, or else in the other one. */
export const contractTitle = ({ title, titleZh }: Titled, locale: Locale): string | undefined =>
  locale === 'en' ? (title ?? titleZh) : (titleZh ?? title);
