/** The name of a site's action in Temporal UI. The ids of a plan's steps stay as their author wrote them. */
import { type Display, translator } from '@perennial/domain/flow/display/rules';
import { labelOrId } from '@perennial/messages/labels';

/** By the whole name, or by its first word. */
const chinese = new Map(
  Object.entries({
    'run': '执行',
    'undo': '撤销',
    'before': '升级前核对',
    'after': '升级后核对',
    'deliver': '分发安装包',
    'pre-flight': '升级前检查',
    'invariants': '记录升级前数据',
    'compare': '数据比对',
    'verify': '验证',
    'watch': '健康检查',
    'count-loss': '统计将丢弃的数据',
    'release writers': '恢复其他写入方',
    'site.writers restored': '恢复快照后暂停其他写入方',
  }),
);

export const actionName = (name: string, display: Display): string => {
  const [first = '', ...rest] = name.split(' ');
  const verb = chinese.get(first) ?? labelOrId('zh-CN', 'upgradeStep', first);
  return translator(display)(chinese.get(name) ?? [verb, ...rest].join(' '), name);
};
