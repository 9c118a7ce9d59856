import type { unchecked as en } from '../../en/findings/unchecked.ts';
import type { Translation } from '../../translate.ts';

export const unchecked = {
  'unchecked.capture': '未能检查源库是否支持增量捕获。',
  'unchecked.replica': '未能检查源库是否为副本；副本上的触发器可能遗漏变更。',
  'unchecked.targetRows': '未能检查目标库是否已有数据。',
  'unchecked.tableRows': '未能统计目标库中“{name}”的行数。',
  'unchecked.tableRights': '未能检查{side, select, source {源库} other {目标库}}中“{name}”的权限。',
  'unchecked.rights': '未能检查源库和目标库用户的权限。',
  'unchecked.smokeRoles': '未能检查冒烟检查所用的角色。',
  'unchecked.disk': '目标库约需 {needed} 空间。查询可用空间需要超级用户权限，因此未测量。',
  'unchecked.sourceLoad': '未能检查是否可以查看源库的负载。',
  'unchecked.lag': '未能检查是否可以查看备库的延迟。',
} satisfies Translation<typeof en>;
