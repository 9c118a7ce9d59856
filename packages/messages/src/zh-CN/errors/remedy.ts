import type { remedy as en } from '../../en/errors/remedy.ts';
import type { Translation } from '../../translate.ts';

export const remedy = {
  'remedy.listSites': '请使用 `perennial register list sites` 中列出的站点。',
} satisfies Translation<typeof en>;
