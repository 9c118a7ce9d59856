import type { site as en } from '../../en/rules/site.ts';
import type { Translation } from '../../translate.ts';

export const site = {
  'site.busy': '升级 {upgrade} 正在站点 {site} 进行，须等待其结束。',
  'site.overran': '该站点因维护窗口结束已回退 {count} 次，需要更长的窗口。',
  'site.wouldOverrun': '步骤“{step}”无法在维护窗口内完成。',
  'site.rollbackRehearsed': '回退是演练的一部分。',
  'site.noWindow': '未来一年内没有长达 {duration} 的维护窗口，请延长某个窗口，或约定更长的窗口。',
  'site.workflowLost': '其工作流在“{siteStage}”阶段丢失，请回退或重试。',
  'site.undecided': '未及时作出决定。{why}',
} satisfies Translation<typeof en>;
