import type { operate as en } from '../../en/cli/operate.ts';
import type { Translation } from '../../translate.ts';

export const operate = {
  'operate.promoted': '全部任务已切换到版本 {build} 的 worker。',
  'operate.failed': '未通过：{checks}',
  'operate.notChecked': '未能检查：{checks}',
  'operate.confirmRestore': '是否用 {takenAt} 的备份替换当前数据？[y/N]',
  'operate.secretAccessKey': '访问密钥（Secret Access Key）：',
  'operate.damagedFiles': '有 {count} 个附件丢失或损坏，请从较早的备份恢复。',
  'operate.unresolved': '有 {count} 项未解决，请按所列说明处理。',
  'operate.incompleteBackup': '备份不完整：有 {count} 个附件无法从存储桶读取。请在存储桶恢复后重新备份。',
  'operate.notRestored': '未恢复任何数据。',
  'operate.invitation': '请在浏览器中打开并设置密码。链接仅可使用一次，有效期至 {time}',
  'operate.noInvitation': '没有可用的邀请链接。如管理员无法登录，请执行 `perennial recover-admin`。',
  'operate.key': '初始化密钥，通过 --key 或 PERENNIAL_KEY 使用，有效期至 {time}',
  'operate.upgrades': '如需升级客户的系统：接受邀请后，运行 `perennial login` 和 `perennial upgrade setup`。',
  'operate.noKey': '没有有效的初始化密钥，请用 `perennial login` 登录。',
  'rotate.master': '主密钥已更换为 {id}，重新加密了 {count} 项密钥和凭据。',
  'rotate.oldBackups': '恢复此前的备份仍需旧主密钥 {id}，其保存期限须与这些备份相同。',
  'rotate.files': '新密钥位于 {current}，旧密钥位于 {retired}。请将两者另行妥善保存，不要与备份放在一起。',
  'rotate.removeOld': '请从 PERENNIAL_MASTER_KEY 中删除旧密钥，并重启各进程。',
  'rotate.signing': '审计日志的新公钥如下，请告知需要核验证据包的各方：',
  'rotate.backUp': '请立即重新备份：perennial backup',
  'rotate.unreadable': '以下内容无法用任何主密钥解密，未作改动：{values}。请重新录入，或从备份恢复。',
  'rotate.skipped':
    '{vendors} 的数据恢复尚未确认，其签名密钥未轮换。请先执行 `perennial audit restored`，再执行 `perennial rotate-keys --only signing`。',
  'operate.vendorCreated': '已创建服务商 {vendor}',
  'operate.vendorExists': '服务商 {vendor} 已存在，未做任何更改。',
  'operate.administrator': '管理员：{email}',
  'operate.accountReset': '已重置 {email} 的密码和双重验证，并结束其所有会话',
} satisfies Translation<typeof en>;
