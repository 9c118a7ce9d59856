/** The columns of a workbook of customers, and the headings that vendors give them. */
import type { TableOptions } from '@perennial/tabular/read-table';
import { headingsOf } from '../api/headings.ts';

/** Every combination of one word from each list. `-` stands for no word. */
const words = (...lists: string[]): string[] =>
  lists.reduce(
    (starts, list) => starts.flatMap((start) => list.split(' ').map((word) => start + word)),
    [''],
  );

const ofRegister = (column: string): string[] => [...headingsOf('customers', column), column];

const contract = '- 合同 服务 维保 维护 运维 本期 contract service';
const date = '- 日 日期 时间 date';
const owner =
  '负责人 客户负责人 客户方负责人 甲方负责人 签署人 签字人 签约人 授权签字人 审批人 老板 总经理 owner signer signatory';
const sum = '- 款 金额 款金额 款项 费用 amount';

const headings = {
  code: ofRegister('id'),
  customer: words(
    '客户 公司 单位 企业 甲方 客户单位 签约单位 customer client company',
    '名称 - 全称 名 name',
  ),
  /** Of the customer, or of a contact if another column names the customer. */
  name: words('名称 全称 姓名 名字'),
  tier: words('等级 级别 客户等级'),
  locale: ofRegister('locale'),
  site: words('站点 厂区 工厂 现场 分厂 服务地点 站点/厂区 厂区/站点 site plant', '- 名称 name'),
  contact: [
    ...ofRegister('contacts.name'),
    ...words('客户联系人 主要联系人 日常联系人 对接人 contact-person'),
  ],
  email: ofRegister('contacts.email'),
  phone: [...ofRegister('contacts.phone'), ...words('联系方式 联系人手机 联系人手机号')],
  subscribed: ofRegister('contacts.subscribed'),
  role: words('角色 身份 职务 职位 联系人类型 联系人角色 是否负责人 是否签署人 是否签字人'),
  owner: words(owner, '- 姓名 name'),
  ownerEmail: words(owner, '邮箱 电子邮箱 邮件 email'),
  ownerPhone: words(owner, '电话 联系电话 手机 手机号 phone mobile'),
  number: words('合同 contract', '编号 号 编码 no number id'),
  from: words(contract, '开始 起始 生效 起 起期 start', date),
  to: [
    ...words(contract, '到期 结束 截止 终止 止 止期 end expiry expires', date),
    ...words('有效期至 服务期至'),
  ],
  term: words(contract, '期限 期间 期 有效期 起止 起止日期 起止时间 term period'),
  fee: [
    ...words('- 年 年度', '服务费 维护费 维保费 运维费 费用', '- 金额'),
    ...words('年费 合同年费 年费金额 服务费用 annual-fee yearly-fee'),
  ],
  total: words('合同金额 合同额 合同总额 合同总价 合同总金额 金额 amount contract-value contract-amount'),
  currency: words('币种 货币 币别'),
  instalments: words('付款 收款 结算 支付 payment billing', '方式 周期 frequency'),
  plan: [
    ...words('- 服务 维保 service', '套餐 方案 计划 档次 plan'),
    ...words('服务等级 服务级别 service-level'),
  ],
  paid: [
    ...words('- 累计', '已收 已付 已回 实收 实付 已缴 已支付 paid received', sum),
    ...words('收款 付款 回款 到账', '- 金额 额'),
    ...words('amount-paid paid-so-far'),
  ],
  paidState: [
    ...words('收款 付款 回款', '状态 情况'),
    ...words('是否 是否已', '付清 结清 付 收款 付款 回款 缴费'),
    ...words('回款比例 已收比例 已付比例 payment-status'),
  ],
  paidOn: words('收款 付款 回款 到账 支付 payment paid', '日 日期 时间 date'),
  reference: words('流水号 银行流水号 交易流水号 凭证号 回单号 payment-reference transaction-number'),
  unpaid: words('未收 未付 未回 待收 unpaid outstanding', sum),
  balance: words('欠款 欠款金额 欠费 期初余额 期初欠款 应收余额 opening-balance'),
  invoiced: [
    ...words('- 累计', '已开票 开票 已开发票 invoiced', '- 金额 额 合计 amount'),
    ...words('发票金额 amount-invoiced invoice-amount'),
  ],
  invoicedOn: words('开票 发票 invoice', '日 日期 时间 date'),
  invoiceNumber: words('发票 invoice', '号 号码 编号 no number'),
  status: words('- 合同 服务 维保 履约 执行 合作 contract', '状态 status'),
  endedOn: words('实际终止 提前终止 实际结束 解除 解约 termination', '日 日期 时间 date'),
  /** Marks a sheet of tickets, which also names customers and contacts. */
  ticket: words('工单号 工单编号 工单标题 标题 问题描述 subject summary'),
};

export type Column = keyof typeof headings;

/** They change no balance, so an error value in one is only a warning. They do not make a sheet one of customers. */
export const minorColumns: Column[] = ['invoiced', 'invoicedOn', 'invoiceNumber', 'status', 'endedOn'];

const topics = Object.entries({
  serial: /^(序号?|行号|no\.?|#)$/i,
  remark: /备注|说明|附注|remark|note|comment/i,
  staff: /经理|业务员|销售员?$|顾问|工程师|manager|sales/i,
  money: /[费款额价税票]|优惠|折扣|减免|[收付]|amount|fee|price|tax|discount|invoice|paid/i,
  terms: /服务|培训|二开|人天|巡检|响应|条款|sla|service|training|response/i,
});

/** What a column that is not imported is about, which decides what the vendor must do instead. */
export const topicOf = (heading: string): string =>
  topics.find(([, words]) => words.test(heading))?.[0] ?? 'other';

const ownersOwn: Partial<Record<Column, Column>> = { email: 'ownerEmail', phone: 'ownerPhone' };

export const settle = (given: (Column | undefined)[]): (Column | undefined)[] => {
  const spare = (['customer', 'contact'] as const).find((one) => !given.includes(one));
  const columns = given.map((column, i) => {
    const isRepeated = given.indexOf(column) < i;
    // In 到期日, 终止日期, the second is an early end.
    if (column === 'to' && isRepeated) return 'endedOn';
    const isLabel = column === 'invoicedOn' || column === 'invoiceNumber';
    if (column === 'ticket' || (isRepeated && isLabel)) return undefined;
    return column === 'name' ? spare : column;
  });
  const seen = new Set<Column>();
  let isAfterOwner = false;
  return columns.map((column, i) => {
    if (column === 'owner' || column === 'contact') isAfterOwner = column === 'owner';
    const owners = column && ownersOwn[column];
    if (!column || !owners) return column;
    // In 联系人, 电话, 负责人, 电话, each number belongs to the person before it.
    const isOwners =
      isAfterOwner &&
      !given.includes(owners) &&
      (seen.has(column) || !columns.slice(0, i).includes('contact'));
    const settled = isOwners ? owners : column;
    if (seen.has(settled)) return undefined;
    seen.add(settled);
    return settled;
  });
};

export const tableOptions: TableOptions<Column> = {
  headings,
  required: ['customer'],
  dateColumns: ['from', 'to', 'term', 'paidOn', 'endedOn'],
  amountColumns: ['fee', 'total', 'paid', 'unpaid', 'balance', 'invoiced'],
  lenientColumns: minorColumns,
  // `readContacts` refuses a phone number at its cell.
  mayLoseDigits: [...minorColumns, 'phone', 'ownerPhone'],
  maxRows: 10_000,
};
