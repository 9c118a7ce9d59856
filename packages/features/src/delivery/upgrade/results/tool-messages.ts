/** The messages that Management Studio and sqlcmd write between the rows, in English and Chinese. */
import { shorten } from '@perennial/domain/text/rules';
import { msg } from '@perennial/messages/message';
import { TableError } from '@perennial/tabular/error';

const rowCount = /^[(（](?:(\d+) ?(?:row(?:s|\(s\))? affected|行受影响)|所影响的行数为 ?(\d+) ?行)[)）]$/;
const information = [
  /^(Completion time|完成时间)[:：] ?\d{4}-\d\d-\d\dT[\d:.+Z-]+$/,
  /^(Changed database context to|已将数据库上下文更改为) ?['"“][^'"”]+['"”][.。]$/,
  /^(Warning: Null value is eliminated by an aggregate or other SET operation\.|警告[:：] ?聚合或其[他它] SET 操作消除了 ?(Null |空)值。)$/,
  /^(Command(s|\(s\)) completed successfully\.|命令已成功完成。)$/,
];
const failure =
  /^((Msg|消息|HResult) \w+[,，] ?(Level|级别) \d+[,，]|Sqlcmd[:：] ?(Error|错误)|Query was cancell?ed by user|用户已取消查询|查询已由用户取消|An error occurred while executing batch|执行批处理时出|Timeout expired\. )/;

export const statedRowCount = (line: string): number | undefined => {
  const match = rowCount.exec(line.trim());
  return match ? Number(match[1] ?? match[2]) : undefined;
};

export const isInformation = (line: string): boolean => information.some((one) => one.test(line.trim()));

/** Rows before an error are only part of the result, so an error anywhere refuses the file. */
export const refuseFailedQuery = (lines: readonly string[]): void => {
  const at = lines.findIndex((line) => failure.test(line.trim()));
  if (at === -1) return;
  const detail = shorten(lines.slice(at, at + 2).join(' '), 300);
  throw new TableError('queryFailed', msg('resultFile.queryFailed', { detail }), at + 1);
};
