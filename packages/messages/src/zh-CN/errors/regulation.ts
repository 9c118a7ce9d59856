import type { regulation as en } from '../../en/errors/regulation.ts';
import type { Translation } from '../../translate.ts';

export const regulation = {
  'regulation.noSites': '{customer} 没有在用的站点。',
  'regulation.noDocument': '法规 {id} 没有文档 {document}。',
} satisfies Translation<typeof en>;
