import type { site as en } from '../../en/rules/site.ts';
import type { Translation } from '../../translate.ts';

export const site = {
  'site.busy': '升级 {upgrade} 正在站点 {site} 进行，须等待其结束。',
  'site.overran': '该站点因维护窗口结束已回退 {count} 次，需要更长的窗口。',
  'site.wouldOverrun': '步骤“{step}”无法在维护窗口内完成。',
  'site.rollbackRehearsed': '回退是演练的一部分。',
  'site.noWindow': '未来一年内没有长达 {duration} 的维护窗口，请延长某个窗口，或约定更长的窗口。',
  'site.workflowLost': '其工作流在“{siteStage}”阶段丢失，请回退或重试。',
  'site.lostInRollback': '其工作流在回退过程中丢失，请重试以完成回退。',
  'site.downtimeOverdue': '已超过预告的停机时长。',
  'site.undecided': '未及时作出决定。{why}',
  'site.rollbackHeld':
    '该站点的回退已挂起。请签署数据损失确认，或修复后用 `retry` 继续，或用 `keep` 保留新版本。',
  'site.notHeld': '该站点没有可撤回的回退。',
  'site.lossUnsigned': '回退将丢弃用户写入的数据，须由组长和客户负责人签署 {no}。',
  'site.lossNotAccepted': '{no} 所列的数据损失未获同意。请在新版本上修复、保留新版本，或重新申请回退。',
  'site.lossNotCounted': '无法统计用户写入的数据：{detail}',
  'site.copyWaitOver': '回退前副本保存失败，且已超过方案规定的等待时间。',
  'site.copyWaived': '{by} 同意在没有回退前副本的情况下继续回退：{reason}',
  'site.keptInWave': '以下站点保留新版本，回退已停止：{sites}。请重试以继续升级，或中止升级。',
  'site.rollbackWithdrawn': '该站点保留新版本。',
  'site.writersHeld': '已暂停 {count} 个其他写入方。',
  'site.writersReleased': '其他写入方已恢复。',
  'site.writersStillHeld': '恢复其他写入方失败，它们仍处于暂停状态：{detail}',
  'site.writersNotHeld': '该站点没有被暂停的写入方。',
  'site.writersHoldNeeded': '站点仍在执行中，只有受阻或失败时才能恢复其他写入方。',
  'site.lossAfterRelease':
    '统计之后曾恢复其他写入方。它们在数据还原之前写入的内容同样被丢弃，请重发，或从最后一份回退前副本中找回。',
} satisfies Translation<typeof en>;
