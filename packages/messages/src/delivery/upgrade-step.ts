/** Names what an upgrade does or waits at. */
import { labelOrId } from '../labels.ts';
import type { Locale } from '../translate.ts';

// Both are by the whole name, or by its first word. The other names are English as they are.
const english = new Map([['site.writers restored', 'Writer hold after the restore']]);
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
    'window': '维护窗口',
    'wave': '批次',
    'rollback': '回退',
    'count-loss': '统计将丢弃的数据',
    'release writers': '恢复其他写入方',
    'site.writers restored': '恢复快照后暂停其他写入方',
  }),
);

/** `titles` are those of the plan's steps and checks. A step without one keeps the id that its author wrote. */
export const stepName = (locale: Locale, name: string, titles?: ReadonlyMap<string, string>): string => {
  const verbs = locale === 'en' ? english : chinese;
  const [first = '', ...rest] = name.split(' ');
  const verb = verbs.get(first) ?? titles?.get(first) ?? labelOrId(locale, 'upgradeStep', first);
  return verbs.get(name) ?? [verb, ...rest.map((id) => titles?.get(id) ?? id)].join(' ');
};
