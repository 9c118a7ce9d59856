import type { annualReview as en } from '../../en/errors/annual-review.ts';
import type { Translation } from '../../translate.ts';

export const annualReview = {
  'whatIf.unknownPhase': '合同中没有阶段 {phase}。现有阶段：{phases}。',
  'whatIf.unknownClock': '{level} 没有名为 {clock} 的 SLA 指标。可选：{clocks}。',
  'annualReview.early': '{year} 的年度评估报告最早可在 {date} 提交，此前可查看草稿。',
  'annualReview.badOption': '方案 {option} 生成的合同在 {path} 处无效：{cause}',
  'annualReview.unknownOwner': '未找到人员 {person}，请先新增人员。',
  'annualReview.pending': '该年度的评估报告 {no} 正在等待签署，请先签署或驳回。',
  'annualReview.unknownOption': '年度评估报告 {no} 只有方案 1 至 {count}。',
  'annualReview.replaced': '{no} 的续约方案已失效，请查看年度评估报告 {other}。',
  'annualReview.notOpen': '{no} 的续约方案须在报告签署后答复，且只能接受一次。',
  'annualReview.ownGate': '年度评估报告的签署由报告本身发起，请提交报告或选择续约方案。',
  'annualReview.noDraft': '年度评估报告 {no} 的续约方案尚未被接受，没有合同草案。',
} satisfies Translation<typeof en>;
