import type { edit as en } from '../../en/findings/edit.ts';
import type { Translation } from '../../translate.ts';

export const edit = {
  'edit.changesLoad': '迁移 {no} 已开始载入，不能再修改 {setting}。',
  'edit.changesLoad.remedy':
    '此时只能修正 cutover、quarantine、capture、exclude、sequences、phases 和 hypercareMs。如需修改其他内容，请重新载入。',
} satisfies Translation<typeof en>;
