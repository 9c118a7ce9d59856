import type { operate as en } from '../../en/cli/operate.ts';
import type { Translation } from '../../translate.ts';

export const operate = {
  'operate.promoted': '全部任务已切换到版本 {build} 的 worker。',
  'operate.failed': '未通过：{checks}',
  'operate.notChecked': '未能检查：{checks}',
  'operate.confirmRestore': '是否用 {takenAt} 的备份替换当前数据？[y/N]',
  'operate.notRestored': '未恢复任何数据。',
  'operate.invitation': '请在浏览器中打开并设置密码。链接仅可使用一次，有效期至 {time}',
  'operate.noInvitation': '没有可用的邀请链接。如管理员无法登录，请执行 `perennial recover-admin`。',
  'operate.key': '初始化密钥，通过 --key 或 PERENNIAL_KEY 使用，有效期至 {time}',
  'operate.noKey': '没有有效的初始化密钥，请用 `perennial login` 登录。',
  'operate.vendorCreated': '已创建服务商 {vendor}',
  'operate.vendorExists': '服务商 {vendor} 已存在，未做任何更改。',
  'operate.administrator': '管理员：{email}',
  'operate.accountReset': '已重置 {email} 的密码和双重验证，并结束其所有会话',
} satisfies Translation<typeof en>;
