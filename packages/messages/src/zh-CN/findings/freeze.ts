import type { freeze as en } from '../../en/findings/freeze.ts';
import type { Translation } from '../../translate.ts';

export const freeze = {
  'freeze.notOwner': '无法冻结 {tables}：当前用户不是其属主。',
  'freeze.notOwner.remedy': '请将该用户加入这些表的属主角色。',
  'freeze.tableBusy': '无法冻结表 {table}：该表被未结束的事务锁定（{sessions}）。',
  'freeze.tableBusy.remedy': '请结束这些事务后重试。',
} satisfies Translation<typeof en>;
