/** Normalises ERP names across languages and abbreviations. Matches made this way are marked as guesses. */

/** One synonym group per line; the first word is canonical. */
const things: readonly string[] = [
  'order ord 订单',
  'line detail entry 明细 分录 行',
  'customer cust client 客户',
  'supplier vendor 供应商',
  'item material product goods 物料 商品 产品 存货 货品',
  'warehouse 仓库',
  'stock inventory 库存',
  'location bin 货位 库位 储位',
  'lot batch 批号 批次',
  'serial 序列号',
  'number no num code 编号 编码 代码 单号 号',
  'name 名称 姓名',
  'quantity qty 数量',
  'price 单价 价格',
  'amount total sum 金额 合计 总额',
  'currency 币种 币别',
  'tax 税额 税',
  'date 日期',
  'time 时间',
  'remark note memo comment 备注 附注',
  'description desc 描述 说明',
  'unit uom 计量单位 单位',
  'specification spec model 规格 型号',
  'type kind category class 类型 类别 分类',
  'status state 状态',
  'active enabled 启用 有效',
  'created 创建 建立 制单',
  'changed updated modified 更新 修改',
  'department dept 部门',
  'employee staff 员工 职员 人员',
  'contact 联系人',
  'address addr 地址',
  'phone telephone tel 电话',
  'purchase 采购',
  'sale sales 销售',
  'receipt 收货 入库',
  'delivery shipment 发货 出库',
  'invoice 发票',
  'account 科目 账户',
  'voucher 凭证',
  'inspection 检验 质检',
  'certificate 证书 注册证',
  'expiry expires 失效日期 有效期',
  'weight 重量',
  'parent 上级 父级',
  'attachment 附件',
];

const meanings: ReadonlyMap<string, string> = new Map(
  things.flatMap((thing) => {
    const words = thing.split(' ');
    return words.map((word): [string, string] => [word, words[0] ?? word]);
  }),
);

const chinese = [...meanings.keys()]
  .filter((word) => /\p{Script=Han}/u.test(word))
  .toSorted((a, b) => b.length - a.length);

/** Stop words that only denote a table, key or timestamp. */
const empty: ReadonlySet<string> = new Set([
  'id',
  'master',
  'info',
  'data',
  'main',
  'header',
  'at',
  'on',
  '表',
  '信息',
  '档案',
  '资料',
  '主',
  '内码',
]);

/** `CustomerID`, `customer_id` and `Customer Id` are the same words. */
export const wordsOf = (name: string): string[] =>
  name
    .replaceAll(/([\p{Ll}\d])(\p{Lu})|(\p{Lu})(\p{Lu}\p{Ll})/gu, '$1$3 $2$4')
    .toLowerCase()
    .split(/[\s_./-]+/)
    .filter((word) => word !== '');

/** One stem for a word and its plural; it need not be a word: `boxes` and `box`, `warehouses` and `warehouse`. */
export const singular = (word: string): string =>
  word
    .replace(/ies$/, 'y')
    .replace(/(?<!s)s$/, '')
    .replace(/e$/, '');

const stems: ReadonlyMap<string, string> = new Map(
  [...meanings].map(([word, meaning]) => [singular(word), meaning]),
);

/** Segments Chinese by longest match, keeping unknown parts unchanged. */
const cut = (word: string): string[] => {
  const found = chinese.find((one) => word.includes(one));
  if (found === undefined) return word === '' ? [] : [word];
  const at = word.indexOf(found);
  return [...cut(word.slice(0, at)), found, ...cut(word.slice(at + found.length))];
};

/** Without the words of `own`, the table it belongs to. Undefined where nothing is left. */
export const meaningOf = (name: string, own?: string): string | undefined => {
  const of = (text: string): string[] =>
    wordsOf(text)
      .flatMap(cut)
      .map((word) => stems.get(singular(word)) ?? word);
  const all = of(name).filter((word) => !empty.has(word));
  const table = own === undefined ? [] : of(own).filter((word) => !empty.has(word));
  const shared = table.length > 0 && table.length < all.length && table.every((word, i) => all[i] === word);
  const left = shared ? all.slice(table.length) : all;
  return left.length === 0 ? undefined : left.join(' ');
};
