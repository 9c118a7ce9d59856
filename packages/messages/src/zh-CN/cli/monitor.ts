import type { monitor as en } from '../../en/cli/monitor.ts';
import type { Translation } from '../../translate.ts';

export const monitor = {
  'heading.availability': '可用率',
  'heading.unknownTime': '未知时长',
  'monitor.state':
    '{state, select, up {正常} degraded {性能下降} down {故障} maintenance {维护中} other {未知}}',
  'monitor.change': '{change, select, created {已新增} updated {已更新} removed {已删除} other {未变更}}',
  'monitor.flapping': '状态抖动',
  'monitor.disabled': '已停用',
  'monitor.met': '达标',
  'monitor.missed': '未达标',
  'monitor.heartbeatUrl': '仅显示一次：{url}',
  'monitor.needsSignature': '客户签署后才会运行，参见 monitor request-signature。',
  'monitor.templateSaved': '模板 {id} 已保存。运行 perennial monitor template apply {id} 更新各站点。',
  'monitor.templateRemoved': '模板 {id} 已删除，由其生成的监控项保留。',
  'monitor.noSites': '模板 {id} 不存在，或没有站点安装其产品。请指定站点。',
} satisfies Translation<typeof en>;
