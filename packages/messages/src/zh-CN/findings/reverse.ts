import type { reverse as en } from '../../en/findings/reverse.ts';
import type { Translation } from '../../translate.ts';

export const reverse = {
  'reverse.stalled': '表 {table} 的反向复制已停滞，其写入已保留并会自动重试。原因：{reason}',
  'reverse.unfit':
    '{table}.{column}（键为 {key}）无法回写旧系统：其值为零日期、超出一天范围的时间，或含有 NUL 字符。',
  'reverse.unfit.remedy': '请在新系统中修正这类值。',
  'reverse.unmigrated': '以下表或列（共 {count} 个）不在迁移范围内，其中新录入的数据将留在新系统：{list}。',
  'reverse.unmigrated.remedy': '请由组长或质量负责人接受此风险，并在旧系统中补录仍需要的数据。',
  'reverse.uncaptured': '目标表 {table} 的写入未被捕获，无法反向复制：其捕获触发器已丢失或被禁用。',
  'reverse.uncaptured.remedy': '请重新启用该触发器。回退时将比对该表并报告遗漏的行。',
  'reverse.files': '无法反向同步到文件。',
  'reverse.noKey': '该表的行没有键。',
  'reverse.joined': '该表的行由多张表合并而来。',
  'reverse.merged': '多行源数据已合并为一行，无法确定原始行。',
  'reverse.sharedTarget': '该表同时接收来自 {table} 的行，且无法区分。',
  'reverse.noSourceKey': '{to} 中没有可用于定位 {from} 原始行的列。',
  'reverse.lookup': '表 {table} 位于源库，反向映射不能在其中查找。',
  'reverse.notWritten': '方案没有写入列 {table}.{column}。',
  'reverse.keyMissing': '对“{to}”的写入无法反向同步：其中没有可用于定位“{from}”原始行的列。',
  'reverse.columnUnmapped':
    '“{from}”中没有对应的列，对“{to}.{column}”的修改无法反向同步，相关行将被暂缓并列出。',
  'reverse.splitLacksKey': '“{into}”不包含“{table}”的键。',
  'reverse.splitNoColumn': '源库没有用于存放合并后文本的列。',
  'reverse.split': '“{into}”的行无法重新合并。{why}',
  'reverse.requiredColumns': '“{to}”的新增行无法反向同步：“{from}”要求填写 {columns}，而方案未提供取值。',
  'reverse.newColumns': '源库没有与 {columns} 对应的列，写入这些列的值只保留在目标库。',
  'reverse.impossible': '对“{table}”的写入无法反向同步。{why}',
} satisfies Translation<typeof en>;
