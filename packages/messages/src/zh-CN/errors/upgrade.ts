import type { upgrade as en } from '../../en/errors/upgrade.ts';
import type { Translation } from '../../translate.ts';

export const upgrade = {
  'upgrade.notFound': '升级 {no} 不存在。',
  'upgrade.siteNotFound': '升级 {no} 中没有站点 {site}。',
  'upgrade.notConfigured': '本系统未配置升级功能。',
  'upgrade.pastRetention': '{site} 已无法回退 {upgrade}：所需文件已超过保留期并被删除。请通过新的升级修复。',
  'upgrade.newerInstalled':
    '以下站点此后又进行了升级：{sites}。本次升级只能从 {version} 回退，请先回退较晚的升级。',
  'upgrade.nothingToRollBack': '其中没有站点的当前版本来自本次升级。',
} satisfies Translation<typeof en>;
