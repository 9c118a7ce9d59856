import type { proof as en } from '../../en/findings/proof.ts';
import type { Translation } from '../../translate.ts';

export const proof = {
  'proof.equal': '源库与目标库一致：源库 {rows} 行，其中 {quarantined} 行已隔离。',
  'proof.equalAfterRepair':
    '变更捕获遗漏了 {missed} 行，已重新复制。源库与目标库现已一致：源库 {rows} 行，其中 {quarantined} 行已隔离。',
  'proof.comparedInFreeze':
    '源库 {rows} 行中有 {changed} 行已变更。变更捕获不能完整覆盖此表，停写期间会再次比对。',
  'proof.differs': '表 {table} 与源库不一致：{summary}。',
  'proof.differs.remedy': '可用 `migrate prove --deep` 列出这些行。',
  'proof.tooBusy': '表 {table} 变更过于频繁，无法完成比对。',
  'proof.tooBusy.remedy': '请在源库空闲时重试。',
  'proof.rowsDiffer': '源库与目标库不一致：{summary}。',
  'proof.sourceInUse': '源库与目标库不一致：{summary}。源库仍在使用，这些变更可能尚未同步。',
  'proof.equalButLaterWrites':
    '除割接后用户写入的 {written} 行外，源库与目标库一致：源库 {rows} 行，其中 {quarantined} 行已隔离。',
  'proof.quarantinedRow': '行 {key} 已隔离。',
  'proof.viewChanged': '视图 {view} 与目标库不一致，可能是割接后的写入已回传到其基表所致。',
  'proof.viewChanged.remedy': '不带 `--deep` 的 `migrate prove` 会用割接时的校验和核对目标库。',
  'proof.tooManyLaterWrites': '割接后用户写入的行过多，无法将其余行与源库比对。',
} satisfies Translation<typeof en>;
