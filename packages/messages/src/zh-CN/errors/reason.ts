import type { reason as en } from '../../en/errors/reason.ts';
import type { Translation } from '../../translate.ts';

export const reason = {
  'reason.encoding': '请求头 {header} 须按 UTF-8 进行百分号编码，例如 %E6%97%A7。',
  'reason.repeated': '原因只能填写一次，请使用 {header} 或 ?reason= 之一。',
  'reason.how':
    '请填写原因：可使用 JSON 请求体中的 `reason`、X-Reason 请求头（UTF-8 百分号编码）或 ?reason= 参数。',
  'reason.needed': '{why}{how}',
  'reason.blank': '原因不能为空。',
  'reason.calendarExists': '日历 {id} 已存在。',
  'reason.contractExists': '合同 {id} 已存在。',
  'reason.recordExists': '{register}/{id} 已存在。',
  'reason.draftExists': '版本 {id} 的草稿已存在。',
  'reason.holidaysChange': '此操作会修改 {set} {year} 年的节假日。',
  'reason.secretExists': '密钥 {name} 已存在。',
  'reason.grantRevoked': '此操作会撤销授权 {id}。',
  'reason.passkeyRemoved': '此操作会删除通行密钥 {id}。',
  'reason.providerRemoved': '此操作会删除身份提供方 {name}。',
  'reason.sessionEnded': '此操作会结束会话 {id}。',
  'reason.keyRevoked': '此操作会撤销密钥 {id}。',
  'reason.planChanges': '此操作会修改方案。',
  'reason.recordRemoved': '此操作会删除 {register}/{id}。',
  'reason.secretRemoved': '此操作会删除密钥 {name}。',
} satisfies Translation<typeof en>;
