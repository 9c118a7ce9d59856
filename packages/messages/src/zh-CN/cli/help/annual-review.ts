import type { annualReview as en } from '../../../en/cli/help/annual-review.ts';
import type { Translation } from '../../../translate.ts';

export const annualReview = {
  'annual-review': '合同年度评估与续约',
  'annual-review <no>': '年度评估报告编号',
  'annual-review <year>': '合同年度，如 acme-service.2026',
  'annual-review <no-or-year>': '报告编号；填写合同年度则导出草稿',
  'annual-review <file>': '包含总结、假设、改进计划和续约方案的 YAML 或 JSON 文件',
  'annual-review what-if': '按另一套 SLA 重新计算全年工单',
  'annual-review --target-percent': '按百分比调整全部时限，50 表示减半',
  'annual-review --round-the-clock': '按 7×24 小时计时',
  'annual-review --whole-system': '将该阶段的指标推广到全部模块',
  'annual-review --target': '设置或新增单项指标，如 P1.response=30m，可重复',
  'annual-review submit': '冻结年度评估报告并提请签署',
  'annual-review list': '列出年度评估报告',
  'annual-review --contract': '仅限该合同',
  'annual-review show': '查看报告及续约方案',
  'annual-review report': '导出报告',
  'annual-review --format': '文件格式',
  'annual-review --out': '输出文件',
  'annual-review accept': '选择续约方案，提请客户负责人签署',
  'annual-review --option': '方案编号，默认为 1',
  'annual-review decline': '拒绝续约方案',
  'annual-review draft': '输出下一年度的合同草案，供修改后应用',
} satisfies Translation<typeof en>;
