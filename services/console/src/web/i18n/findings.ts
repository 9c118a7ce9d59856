/** What a check has found, in the reader's language; the same sentences as in reports. */
import { findingIn } from '@perennial/i18n/findings/told';
import { useLocale } from './hooks.ts';

export const useFinding = (): ((text: string) => string) => {
  const locale = useLocale();
  return (text) => findingIn(locale, text);
};
