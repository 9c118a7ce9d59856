import type { pages as en } from '@perennial/features/prevention/monitor/messages/en';
import type { Translate } from '@perennial/messages/translate';

export type MonitorT = Translate<typeof en>;

/** ICU selectors cannot hold a hyphen. */
const selectors = {
  'last-success': 'age',
  'backlog': 'backlog',
  'error-share': 'errors',
  'count-gap': 'gap',
};

export const measureName = (s: MonitorT, measure: keyof typeof selectors): string =>
  s('measure', { measure: selectors[measure] });
