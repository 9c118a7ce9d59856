import type { audit as en } from '../../en/errors/audit.ts';
import type { Translation } from '../../translate.ts';

export const audit = {
  'audit.nothingLost': '审计日志包含该检查点的全部 {size} 条事件，没有缺失。',
  'audit.lossRecorded': '序号为 {leaf} 的审计事件已记录此次缺失。',
  'audit.badCheckpoint': '该检查点不是用本审计日志的密钥签名的，请原样提交其文本或 base64。',
  'audit.noMasterKey': '未设置 PERENNIAL_MASTER_KEY，审计日志没有签名。',
  'audit.restoreUnacknowledged':
    '数据库已从较早的备份恢复，审计日志暂停签名。请安全管理员执行 `perennial audit restored --reason 恢复原因`。',
  'audit.noCheckpoint': '审计日志还没有检查点。',
  'audit.checkpointRequired': '本系统未保存检查点，请提供您持有的最新检查点。',
  'audit.noEvents': '没有 {stream} 的审计事件。',
} satisfies Translation<typeof en>;
