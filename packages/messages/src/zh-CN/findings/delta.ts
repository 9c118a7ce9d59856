import type { delta as en } from '../../en/findings/delta.ts';
import type { Translation } from '../../translate.ts';

export const delta = {
  'delta.noKey': '“{table}”没有键，无法捕获其变更。',
  'delta.merged': '“{table}”的行会被合并，无法捕获其变更。',
  'delta.derivedKey': '“{to}”的键不只取决于“{from}”的键，无法在目标库定位发生变更的行。',
  'delta.notTimestamp': '“{column}”的类型为 {type}，不能表示行的修改时间。',
  'delta.mergedTable': '“{table}”的列“{column}”不能反映“{merged}”的变更。',
  'delta.sharedTarget': '删除的行须通过比较键来发现，但“{table}”同时接收来自 {others} 的行。',
  'delta.deletesUnseen': '{column} 无法反映“{table}”中删除的行。停写后将比较两侧的键，并重新读取所有行。',
  'delta.noIndex': '“{table}”的列“{column}”没有索引，每次查找变更都会扫描全表。',
  'delta.maybeNoIndex': '“{table}”的列“{column}”可能没有索引，届时每次查找变更都会扫描全表。',
  'delta.unavailable': '无法捕获“{table}”的变更：没有逻辑日志，也无法创建触发器。',
  'delta.needsFullRow': '{why}只有日志包含整行内容时才能处理。',
  'delta.files': '文件没有变更日志。',
  'delta.joinKey': '“{name}”与“{table}”按 {on} 关联，前者的变更无法对应到后者的行。',
  'delta.lookupLate': '仅修改“{name}”时，“{table}”中已复制的行要到停写后才会更新。',
  'delta.lookupNever': '仅修改“{name}”时，“{table}”中已复制的行不会更新；如有差异，割接将被取消。',
  'delta.replica': '源库是副本，其触发器无法捕获主库上的变更。',
  'delta.noneReread': '“{table}”未启用增量捕获，复制后的变更将在停写后查找并写入。',
  'delta.noneCancels': '“{table}”未启用增量捕获，复制后的任何变更都会导致割接取消。',
} satisfies Translation<typeof en>;
