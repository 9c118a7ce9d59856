import type { register as en } from '../../en/cli/register.ts';
import type { Translation } from '../../translate.ts';

export const register = {
  'register.enabled': '已启用',
  'register.disabled': '已停用',
  'register.created': '已创建',
  'register.exists': '已存在',
  'register.empty': '（空）',
  'register.shifts': '有变动的班次',
  'register.removed': '{register}：已移除 {id}',
  'register.imported': '{register}：新增 {created} 行，更新 {updated} 行，未变 {unchanged} 行',
  'register.changes': '变更的字段：',
  'register.ignored': '未导入的内容：',
  'register.warnings': '警告：',
  'register.older': '以下版本低于此前登记的版本。如与实际不符，请更正 `installed` 或从文件中删除该项：',
  'register.nothingChanged': '未做任何更改。',
  'register.customerTaken': '客户 {id} 已存在，名称为“{name}”。请在 --name 中使用该名称，或更换 --id。',
  'register.siteTaken': '站点 {site} 属于客户 {customer}，请更换 --site。',
  'register.contractTaken': '合同 ID {id} 已被占用，请用 `perennial contract apply` 创建合同。',
  'register.held': '有 {count} 家客户在执行 `perennial customer release` 之前不会收到通知',
  'register.inviteOwners':
    '客户负责人受邀后才能签署。请由管理员指定这些客户，加上 --owners-trained-on 再执行一次。',
  'register.whichCustomers': '请指定客户 ID，或使用 --all（二选一）。',
  'register.noPlan': '服务套餐 {id} 不存在，可用 `perennial service-plan list` 查看。',
} satisfies Translation<typeof en>;
