/** The headings and words that people use in a sheet of requirements. */

import type { PerformerRole } from '@perennial/domain/delivery/upgrade/manual/rules';
import type { RequirementRisk } from '@perennial/domain/quality/requirement/rules';
import { wordFinder } from '@perennial/tabular/columns';

const words = (text: string): string[] => text.split(' ');

export const headings = {
  key: words(
    '需求编号 需求号 需求编码 需求ID URS编号 URS URS-ID URS-No requirement-id requirement-no requirement-key req-id',
  ),
  number: words('编号 编码 id ref'),
  title: words(
    '需求 需求名称 需求标题 标题 名称 用户需求 功能需求 requirement requirement-title user-requirement name',
  ),
  description: words('需求描述 需求内容 需求说明 描述 requirement-description'),
  titleEn: words('英文名称 英文标题 英文描述 需求(英文) 需求描述(英文) english english-title'),
  module: words('模块 所属模块 功能模块 业务模块 系统模块 模块名称 area'),
  risk: words('风险 风险等级 风险级别 风险程度 risk-level risk-class criticality'),
  tables: words('数据表 相关表 涉及表 相关数据表 涉及数据表 table'),
  interfaces: words('接口 相关接口 涉及接口 interface'),
  customizations: words('定制 定制开发 定制项 二次开发 customization customisations'),
  regulation: words('法规变更 法规变更编号 regulation-id'),
  customer: words('客户 客户编号 所属客户 customer-id'),
  testId: words('测试编号 用例编号 测试用例编号 test-no test-case-id'),
  instruction: words(
    '测试步骤 操作步骤 步骤 测试方法 验证方法 测试内容 测试 steps test-steps test-step test procedure manual-test',
  ),
  instructionEn: words('测试步骤(英文) 英文步骤 english-steps'),
  expected: words(
    '预期结果 期望结果 预期 验收标准 接受标准 可接受标准 expected-result expected-results acceptance-criteria',
  ),
  expectedEn: words('预期结果(英文) english-expected-result'),
  role: words('执行角色 角色 测试角色 tester-role'),
  writes: words('是否写入数据 是否写入 写入数据 是否修改数据 修改数据 writes-data changes-data'),
  case: words('JUnit用例 自动化用例 自动化测试 junit junit-case automated-test'),
};
export type Column = keyof typeof headings;

/** 编号 is the key, and 描述 the title, unless the sheet has a better column. */
export const settle = (columns: (Column | undefined)[]): (Column | undefined)[] =>
  columns.map((column) => {
    if (column === 'number') return columns.includes('key') ? undefined : 'key';
    return column === 'description' && !columns.includes('title') ? 'title' : column;
  });

const vocabulary = <Value extends string>(
  spellings: Record<Value, string>,
): ((text: string) => Value | undefined) => {
  const entries: [string, Value][] = [];
  for (const value in spellings)
    for (const word of [value, ...words(spellings[value])]) entries.push([word, value]);
  return wordFinder(entries);
};

export const riskOf = vocabulary<RequirementRisk>({
  high: '高 高风险 h high-risk critical 关键 高(h)',
  medium: '中 中风险 中等 m med medium-risk moderate 中(m)',
  low: '低 低风险 l low-risk 低(l)',
});

export const answerOf = vocabulary({
  yes: '是 写入 y true 1 √ ✓',
  no: '否 只读 不写入 n false 0 × read-only',
});

export const roleOf = vocabulary<PerformerRole>({
  'engineer': '工程师 实施工程师 实施顾问',
  'lead': '组长 主管',
  'qa': '质量 质量负责人 质量负责人(QA)',
  'project-manager': '项目经理',
  'agent': '客服 服务台 坐席',
  'customer': '客户 用户 客户用户 关键用户 user key-user',
  'customer-owner': '客户负责人',
});
