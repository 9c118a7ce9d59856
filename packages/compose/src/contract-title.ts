import { summaryMessages } from '@perennial/messages/summary';
import type { Locale } from '@perennial/messages/translate';

export type Titled = { title?: string | undefined; titleZh?: string | undefined };

/** In the reader's language, or else in the other one. */
export const contractTitle = ({ title, titleZh }: Titled, locale: Locale): string | undefined =>
  locale === 'en' ? (title ?? titleZh) : (titleZh ?? title);

/** For a sentence, which names a contract without a title in words and not by its id. */
export const contractName = (contract: Titled, locale: Locale): string =>
  contractTitle(contract, locale) ?? summaryMessages(locale)('contract');
