import { evidenceIn } from '@perennial/messages/message';
import { findingIn } from '@perennial/messages/stored/finding';
import type { Locale } from '@perennial/messages/translate';
import type { Reader } from './sentences.ts';

export const readerOf = (locale: Locale): Reader => ({
  locale,
  evidence: (stored) => findingIn(locale, evidenceIn(stored)),
});
