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
  'upgrade.noteRequired': '请在备注中说明失败情况或更正原因。',
  'upgrade.versionRequired': '请填写应用实际显示的版本号。',
  'upgrade.locationRequired': '请填写备份位置。',
  'upgrade.fileRequired': '请上传查询结果（CSV 或 Excel 文件）。',
  'upgrade.fileUnexpected': '该步骤不需要结果文件，请改为作为凭证上传。',
  'upgrade.sameFile': '{name} 是先前步骤已上传过的文件。请重新执行查询，上传新的结果。',
  'upgrade.confirmFresh': '{name} 与先前上传的文件完全相同。请确认这是刚刚重新导出的，或重新导出后上传。',
  'upgrade.notAnnounced': '{no} 尚未排期，请在演练通过后再改期。',
  'upgrade.postponeRange': '{until} 已过去或在一年以后，请填写一年以内的日期。',
  'upgrade.noSlot': '{site} 自 {until} 起没有时长足够的维护窗口，请检查其维护窗口和冻结期。',
} satisfies Translation<typeof en>;
