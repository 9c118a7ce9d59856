/** What a customer reads in the reports. */

import { aReport } from '@perennial/domain/delivery/migration/report/testing/a-run';
import { annualDocument } from '@perennial/features/customers/annual-review/report/document';
import { costBenefit } from '@perennial/features/customers/annual-review/rules/value';
import { migrationDocument } from '@perennial/report-layout/migration-report/document';
import { summaryOf } from '@perennial/report-layout/page/sections';
import { expect, test } from 'vitest';
import { anAnnualReport } from '../testing/annual-review.ts';
import { routesFor } from '../testing/app.ts';
import { aContract } from '../testing/contracts.ts';
import { noLetterhead } from '../testing/letterhead.ts';
import { aQuarter } from '../testing/quarters.ts';
import { scopeOf } from '../testing/scopes.ts';

const names = {
  customers: [{ id: 'acme', name: '瑞宁医疗' }],
  sites: ['acme-plant', aReport().site].map((id) => ({ id, name: '苏州工厂' })),
};

/** The page's body, up to its proof. */
const bodyOf = async (path: string, report = aReport()): Promise<string> => {
  const { app, store, putContract, putQuarter, putReport } = routesFor(scopeOf('customer-owner', 'acme'));
  store.registers.list = async (_, register) => ({ items: names[register] ?? [] });
  putContract(aContract());
  putQuarter(aQuarter());
  putReport(report);
  const page = await (await app.request(`/exports/${path}`)).text();
  return page.slice(page.indexOf('<body'), page.indexOf('<section class="proof">'));
};

test.each([
  [
    'quarterly.html?contract=acme-2026&period=2026-Q1',
    /<h1>季度评估报告.*2026 年第 1 季度.*费用情况.*附录：.*指标字典/s,
  ],
  ['annual-review.html?no=acme-2026.2026', /<h1>2026 年度服务评估报告.*续约方案/s],
  [
    'statement.html?contract=acme-2026',
    /<h1>对账单.*收款单位<\/dt><dd>北辰软件.*贵司结余 ¥1,234.56.*付款单位（盖章）/s,
  ],
  [
    'migration.html?run=M-1001',
    /<h1>数据迁移报告<span>苏州工厂.*瑞宁医疗.*写入新系统.*审批与签名.*附录：.*行数核对/s,
  ],
  [
    'upgrade.html?no=U-1001',
    /<h1>版本升级报告.*2 个站点中，1 个已升级.*丢弃了用户数据.*苏州工厂：已回退.*标签无法打印/s,
  ],
  ['health-check.html?no=HC-1001', /年度服务合同.*1 项无法判定.*慢查询.*调优措施 A-1001.*Li Wei/s],
  ['drill.html?no=DR-1001', /<h1>灾备演练报告.*瑞宁医疗.*备份恢复失败.*重新演练/s],
  ['assessment.html?no=AS-1001', /评估报告<span>.*服务成果/s],
])('%s has the letterhead, a title and a summary, and no id or currency code', async (path, content) => {
  const body = await bodyOf(path);
  expect(body).toMatch(/<img src="data:image\/png;base64,AQID" alt=""><b>北辰软件.*400-820-1234/s);
  expect(body).toMatch(content);
  expect(body).not.toMatch(/acme-|CNY|\d\.\.\d|Asia\/|undefined|NaN/);
});

test('a ticket that outlasts its migration is among the next steps', async () => {
  const issue = (ticket, state) => ({
    ticket,
    state,
    kind: 'requirement',
    about: 'a',
    open: false,
    title: '核对库存',
  });
  const body = await bodyOf('migration.html?run=M-1001', {
    ...aReport(),
    issues: [issue('T-7', 'new'), issue('T-8', 'closed')],
  });
  expect(/后续安排.*?<\/ul>/s.exec(body)[0].match(/T-\d+/g)).toEqual(['T-7']);
});

const priced = { worth: 15_000_000, billed: 0 };

test.each([
  [{ priced }, ['已知项目合计', '', '¥150,000.00'], '部分金额未知，因此不计算净收益。'],
  [
    { priced, downtime: { allowedMs: 3_600_000, downMs: 0 } },
    ['合计', '', '¥151,000.00'],
    '收益减成本：¥31,000.00',
  ],
])('a net figure needs every benefit: %j', (facts, total, text) => {
  const value = costBenefit(
    { fee: 12_000_000, credits: 0, ...facts },
    { benefits: [], downtimeCostPerHour: 100_000 },
  );
  const { sections } = annualDocument({ report: { ...anAnnualReport, value }, hash: '' }, 'zh-CN');
  expect(sections.find(({ title }) => title === '成本与收益')?.blocks.slice(1)).toMatchObject([
    { total },
    { text },
  ]);
});

test('a migration that was rolled back unverified claims neither a delivery nor a clean result', () => {
  const report = {
    ...aReport(),
    state: 'rolled-back',
    verification: { tables: [], invariants: [], smoke: [] },
  };
  const summary = JSON.stringify(migrationDocument(report, { hash: '' }, 'zh-CN', noLetterhead).summary);
  expect(summary).toMatch(/迁移已回退.*尚无验证结果/);
  expect(summary).not.toMatch(/服务成果|未发现问题/);
});

test('a long answer says how much it leaves out', () => {
  expect(summaryOf('en', { problems: [...'abcdefg'], next: [false] })).toEqual([
    { title: 'What went wrong', lines: [...'abcde', '2 more in the sections below.'] },
  ]);
});
