import type { approval as en } from '../../en/cli/approval.ts';
import type { Translation } from '../../translate.ts';

export const approval = {
  'approval.hashFormat': '请填写记录的 SHA-256：64 位小写十六进制字符。',
  'approval.signatureFormat': '请填写 `approvals show` 中列出的签名 ID。',
  'approval.bothStatements': '请同时提供中英文签署声明：--statement-zh 和 --statement-en。',
  'approval.signInBrowser': '请在浏览器中签署：',
  'approval.noBrowser': '无法打开浏览器，请手动打开以上地址。',
  'approval.noPrompt': '无法提示输入密码。请通过管道传入密码和验证码，每行一个。',
  'approval.fullText': '查看签署声明、清单和警告：perennial approvals show {no}',
  'approval.deferred': '签名已保存，Temporal 恢复后将自动生效。',
  'approval.nonePending': '{no} 没有待签署的审批。',
  'approval.signedFor': '{signer}（代 {person}）',
} satisfies Translation<typeof en>;
