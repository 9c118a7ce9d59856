import { expect, test } from 'vitest';
import { builtInRows } from '../../customers/register/built-in.ts';
import { foldTerm } from '../../platform/search/synonyms.ts';
import { answersSurely } from './sure.ts';

const synonyms = builtInRows('synonyms').map(({ terms }) => terms.map(foldTerm));

test.each(
  [
    ['如何反审核出库单', '如何审核出库单', '审核后如需反审核，请联系主管。'],
    ['如何审核出库单', '如何反审核出库单'],
    ['客户对账单怎么生成', '供应商对账单', '生成对账单后发给对方。'],
    ['报价单打印模板在哪改', '销售出库单打印模板设置'],
    ['采购订单打印模板怎么设置', '销售出库单打印模板设置', '与采购订单相同。'],
    ['销售订单怎么反审核', '采购入库单反审核', '销售订单见另文。'],
    ['如何解冻库存批次', '如何冻结库存批次'],
    ['误删除的供应商档案如何恢复', '如何删除供应商档案'],
    ['出库单审核错了，想撤回', '如何审核出库单'],
    ['如何審核入庫單', '如何审核出库单'],
    ['如何解密备份文件', '如何加密备份文件', '解密需要密钥。'],
    ['固定资产卡片归还', '固定资产卡片借出'],
    ['固定资产卡片怎么归还', '借出固定资产卡片'],
    ['Unlock a user account', 'How to lock a user account'],
    ['How do I reopen a work order?', 'Close a work order'],
    ['Allow negative stock', 'Prevent negative stock', 'Clear Allow negative stock.'],
    ['ZT410 开不了机', '调整标签边距', '以 ZT410 为例。'],
    ['ZT-410 打印机开不了机', 'ZT410 打印机标签边距'],
  ].map(([question, title, text = '']) => ({ question, title, text })),
)('$question is not answered by $title', ({ question, ...article }) => {
  expect(answersSurely(question, article, synonyms)).toBe(false);
});

test.each([
  ['出库单怎么审核', '如何审核出库单', ''],
  ['出库单怎么弃审', '如何反审核出库单', ''],
  ['怎麼凍結庫存批次', '如何冻结库存批次', ''],
  ['如何删除供货商档案', '如何删除供应商档案', ''],
  ['ZT410 标签边距怎么调整', '调整标签边距', '以 ZT410 为例。'],
  ['WMS-2041 是什么意思', '未生成拣货任务', '手持终端提示 WMS-2041。'],
  ['月结时报 ORA-01555', 'ORA-01555 快照过旧', ''],
])('%s is answered by %s', (question, title, text) => {
  expect(answersSurely(question, { title, text }, synonyms)).toBe(true);
});
