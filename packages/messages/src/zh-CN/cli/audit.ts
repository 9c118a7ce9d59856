import type { audit as en } from '../../en/cli/audit.ts';
import type { Translation } from '../../translate.ts';

export const audit = {
  'audit.verified': '已校验 {count} 条事件{unsealed, plural, =0 {} other {，另有 # 条尚未签入日志}}。',
  'audit.trustNeedsBundle': '--trust 只能与 --bundle 一起使用。',
  'audit.failed': '校验未通过',
  'audit.notEmpty': '目录 {out} 不为空，请用 --out 指定新目录。',
  'audit.incomplete': '证据包不完整或已损坏：{cause}',
  'audit.exported': '{out}：{count} 个文件\n校验命令：perennial audit verify --bundle {out}',
  'audit.undecided': '无法校验证据包',
  'audit.noFolder': '目录 {folder} 不存在',
  'audit.bundleVerified': '已校验 {owner} 在 {period} 的 {events} 条事件，日志共 {size} 条。',
  'audit.compareKey': '签名公钥为 {key}，请与您持有的公钥核对。',
} satisfies Translation<typeof en>;
