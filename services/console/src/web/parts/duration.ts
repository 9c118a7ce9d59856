import { shortDuration } from '@perennial/messages/format/duration';
import { useLocalized } from '../i18n/hooks.ts';

export const useDuration = (): ((ms: number) => string) => {
  const localized = useLocalized();
  return (ms) => localized({ zh: shortDuration(ms, 'zh-CN'), en: shortDuration(ms, 'en') });
};
