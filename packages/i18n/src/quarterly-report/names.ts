/** What the ids in a quarterly report are called. */
import type { CreditState } from '@perennial/domain/credit/rules';
import type { FaultClass } from '@perennial/domain/ticket/rules';
import type { Locale } from '@perennial/messages/translate';

type Pair = readonly [zh: string, en: string];

const faults: Record<FaultClass | 'unclassified', Pair> = {
  configuration: ['配置', 'configuration'],
  data: ['数据', 'data'],
  interface: ['接口', 'interface'],
  code: ['程序', 'code'],
  unclassified: ['未分类', 'not classified'],
};

const credits: Record<CreditState, Pair> = {
  'proposed': ['待确认', 'proposed'],
  'agreed': ['已确认', 'agreed'],
  'applied': ['已抵扣', 'applied'],
  'waived': ['已放弃', 'waived'],
  'disputed': ['有争议', 'disputed'],
  'void': ['已作废', 'void'],
  'reversal-due': ['待冲销', 'to be reversed'],
  'reversed': ['已冲销', 'reversed'],
};

const inLang = (lang: Locale, [zh, en]: Pair): string => (lang === 'zh-CN' ? zh : en);

export const faultName = (lang: Locale, id: FaultClass | 'unclassified'): string => inLang(lang, faults[id]);
export const creditStateName = (lang: Locale, id: CreditState): string => inLang(lang, credits[id]);
