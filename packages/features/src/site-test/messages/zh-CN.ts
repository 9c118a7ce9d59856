import type { Translation } from '@perennial/messages/translate';
import type * as en from './en.ts';

export const help = {
  'site': '客户站点',
  'site test': '测试站点的连接、权限、查询和检测，不做任何更改',
  'site test <site>': '站点标识',
} satisfies Translation<typeof en.help>;
