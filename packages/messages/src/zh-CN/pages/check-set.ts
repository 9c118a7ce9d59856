import type { checkSet as en } from '../../en/pages/check-set.ts';
import type { Translation } from '../../translate.ts';

export const checkSet = {
  'title': '检查清单 {no}（第 {version} 版）',
  'about': '客户签署后，站点的服务器上只能执行以下检查。',
  'url': 'ERP 访问地址',
  'prometheus': 'Prometheus 地址',
  'approval': '审批',
  'change.added': '新增',
  'change.changed': '已修改',
  'every': '每 {time}一次',
  'onRequest': '按需执行',
  'how.http': 'HTTP',
  'how.tcp': 'TCP 端口',
  'how.certificate': '证书',
  'how.sql': '只读 SQL',
  'how.disk': '磁盘',
  'how.promql': 'PromQL',
  'how.command': '脚本',
  'how.collector': '现场信息采集',
  'state.signed': '客户已签署该站点的检查清单：',
  'state.pending': '检查清单等待客户签署：',
  'state.outdated': '部分检查为新增或已修改，客户签署后才会执行。',
  'propose': '请客户签署',
} satisfies Translation<typeof en>;
