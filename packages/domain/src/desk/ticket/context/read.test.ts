import { expect, test } from 'vitest';
import { impactIn } from './read-impact.ts';
import { moduleIn, sitesIn } from './read-names.ts';
import { affectedDataIn } from './read-numbers.ts';

const sites = [
  { id: 'sz', name: '康泰苏州工厂' },
  { id: 'cd', name: '康泰成都仓库', shortNames: ['西南仓', 'CD'] },
  { id: 'test', name: '康泰苏州测试', staging: true },
];

test.each([
  ['成都这边过账一直转圈', 'cd'],
  ['成都仓检验单问题', 'cd'],
  ['西南倉打不開', 'cd'],
  ['ｃｄ cannot post', 'cd'],
  ['苏州正常，成都登不上', 'cd'],
  ['成都不能正常过账', 'cd'],
  ['不是苏州，是成都', 'cd'],
  ['苏州登不上', 'sz'],
  ['苏州测试环境登不上', 'test'],
  ['苏州和成都都登不上', 'sz,cd'],
  ['发往成都的调拨单审核不了', ''],
  ['凭证生成都失败', ''],
  ['仓库的 LCD 不亮，我测试了两次', ''],
  ['康泰的系统登不上\n苏州康泰医疗 王芳\n地址：苏州市星湖街 1 号', ''],
])('%s names the sites "%s"', (text, ids) => {
  expect(
    sitesIn(text, sites, '苏州康泰医疗')
      .map(({ id }) => id)
      .join(),
  ).toBe(ids);
});

test.each([
  [['瑞禾一厂', '瑞禾二厂'], '二厂发不了货'],
  [['总部', '瑞禾南通生产基地'], '南通发不了货'],
  [['Acme Plant 1', 'Acme Plant 2'], 'plant 2 cannot ship 1 order'],
  [['Acme Shanghai', 'Acme Shenzhen plant'], 'Shenzhen cannot ship'],
])('of %j, "%s" names the second', (names, text) => {
  expect(
    sitesIn(
      text,
      names.map((name) => ({ name })),
      'Acme',
    ),
  ).toEqual([{ name: names[1] }]);
});

const modules = [
  { name: 'Inventory', nameZh: '库存管理' },
  { name: 'Finance', nameZh: '财务管理', shortNames: ['GL'] },
  { name: 'Quality', nameZh: '质量管理' },
];

test.each([
  ['财务模块整个打不开，库存正常', 'Finance'],
  ['月结凭证生成不了', 'Finance'],
  ['成都仓检验单问题', 'Quality'],
  ['GL is slow', 'Finance'],
  ['A single label is blank\n质量部 王芳', undefined],
  ['库存和财务对不上', undefined],
])('%s is about the module %s', (text, name) => expect(moduleIn(text, modules)?.name).toBe(name));

test.each([
  ['财务模块所有人都进不去，其他模块正常。', 'module'],
  ['财务模块打不开，其他模块也不行', undefined],
  ['所有模块都打不开', undefined],
  ['财务部六个人都在等', 'department'],
  ['财务模块打不开，就我一个人', 'user'],
  ['不只有我，全部都不行', undefined],
])('%s has the impact %s', (text, impact) => expect(impactIn(text)).toBe(impact));

test.each([
  ['单号 AP-2612-0031 到 0058，六个人在等', 'AP-2612-0031 到 0058'],
  ['批号：Ｂ２６１２０１、B261202', 'B261201, B261202'],
  ['批号：B270201，B270202，2000 件', 'B270201, B270202'],
  ['凭证号 记-0035 和调拨单DB20270101，发票12000元', '记-0035, DB20270101'],
  ['过不了账的是so.2612(a)和SO.26123(A)', 'so.2612(a)'],
  ['工单号 T-1001，电话 13800002222. A lot of orders fail', undefined],
])('%s affects %s', (text, data) => expect(affectedDataIn(text, ['SO.####(@)'])).toBe(data));

test('too many numbers are cut between two of them', () => {
  const text = Array.from({ length: 200 }, (_, i) => `B${1000 + i}`).join(' ');
  expect(affectedDataIn(text, ['B####'])).toMatch(/^(B\d{4}, ){71}…$/);
});
