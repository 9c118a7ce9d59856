import { monitor as en } from '@perennial/messages/en/pages/monitor';
import { type Translate, translator } from '@perennial/messages/translate';
import { monitor as zhCN } from '@perennial/messages/zh-CN/pages/monitor';
import { useMessages } from '../../i18n/hooks.ts';

const messages = translator(en, zhCN);

export type MonitorT = Translate<typeof en>;

export const useMonitorT = (): MonitorT => useMessages(messages);

/** ICU selectors cannot hold a hyphen. */
const selectors = {
  'last-success': 'age',
  'backlog': 'backlog',
  'error-share': 'errors',
  'count-gap': 'gap',
};

export const measureName = (s: MonitorT, measure: keyof typeof selectors): string =>
  s('measure', { measure: selectors[measure] });
