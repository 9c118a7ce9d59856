import type { Bilingual } from '@perennial/domain/quality/requirement/rules';
import { defineMessages, type Locale } from '@perennial/messages/translate';
import * as en from './messages/en.ts';
import * as zhCN from './messages/zh-CN.ts';
import {
  type Conclusion,
  type Edition,
  isPassing,
  type Place,
  type RevalidationState,
  type TestVerdict,
} from './rules.ts';

export const packPages = defineMessages(en.pages, zhCN.pages);
export const packMessages = defineMessages(en.texts, zhCN.texts);

type Translate = ReturnType<typeof packMessages>;

export const inBoth = (text: (t: Translate, locale: Locale) => string): Bilingual => ({
  zh: text(packMessages('zh-CN'), 'zh-CN'),
  en: text(packMessages('en'), 'en'),
});

export const placeText = (t: Translate, { kind, name = '' }: Place): string =>
  kind === 'elsewhere' ? t('place.elsewhere') : t(`place.${kind}`, { name });

/** Tells what was measured from what a person reported. */
export const performerText = (
  t: Translate,
  {
    by: name,
    place,
    verdict,
    isEvent,
  }: { by?: string | undefined; place: Place; verdict: TestVerdict; isEvent?: boolean },
): string => {
  if (name === undefined) return t(isEvent || verdict === 'inconclusive' ? 'recorded' : 'measured');
  return t(place.kind === 'vendor' ? 'uploadedBy' : 'reportedBy', { name });
};

/** What became of an edition. */
export const editionText = <Time>(
  t: Translate,
  {
    conclusion,
    signed,
    ended,
  }: Pick<Edition, 'conclusion' | 'ended'> & { signed?: { by: string; at: Time } },
  at: (time: Time) => string,
): string => {
  const unsigned = ended ? t(`ended.${ended.how}`) : t('unsigned');
  const state = signed ? t('signedBy', { name: signed.by, time: at(signed.at) }) : unsigned;
  return [t(`conclusion.${conclusion}`), state, ended?.reason].filter(Boolean).join(' · ');
};

/** Says if the conclusion may still change, or no longer describes the site. */
export const conclusionText = (
  t: ReturnType<typeof packMessages>,
  { state, isInstalled }: { state: RevalidationState; isInstalled: boolean },
  reached: Conclusion,
): string => {
  const conclusion = t(`conclusion.${reached}`);
  if (!isPassing(reached)) return conclusion;
  if (!isInstalled) return t('noLongerInstalled', { conclusion });
  return state === 'open' ? t('soFar', { conclusion }) : conclusion;
};
