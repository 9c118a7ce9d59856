import { localTitle, type Titled } from '@perennial/messages/format/name';
import { summaryMessages } from '@perennial/messages/platform/summary';
import type { Locale } from '@perennial/messages/translate';

/** For a sentence, which names a contract without a title in words and not by its id. */
export const contractName = (contract: Titled, locale: Locale): string =>
  localTitle(contract, locale) ?? summaryMessages(locale)('contract');
