import type { HeldUp } from '@perennial/domain/upgrade/site/rules';
import type { Locale } from '@perennial/messages/translate';
import { findingIn } from './findings/told.ts';
import type { Pair } from './upgrade-names.ts';

/** `{what}`: the upgrade, or the error that the last attempt got. */
const heldUpTexts: Record<HeldUp['by'], Pair> = {
  upgrade: ['正在等待 {what} 在该站点结束', 'waits for {what}, which is at work at the site'],
  site: ['站点没有响应，正在重试：{what}', 'the site does not answer and is asked again: {what}'],
  worker: ['此步骤暂时无法执行，正在重试：{what}', 'the step cannot be done yet and is tried again: {what}'],
};

/** Why a step at a site does not go on. */
export const heldUpIn = (locale: Locale, { by, what }: Pick<HeldUp, 'by' | 'what'>): string =>
  heldUpTexts[by][locale === 'en' ? 1 : 0].replace('{what}', () => findingIn(locale, what));
