/** Rows that every vendor starts with. A stored row with the same id replaces one. */
import type { RegisterName, RegisterRow } from './schema.ts';

const erpTerms = {
  'account-code': ['会计科目', '科目代码'],
  'approve': ['审核', '审批', '核准'],
  'barcode': ['条码', '条形码'],
  'batch': ['批次', '批号'],
  'batch-en': ['lot number', 'batch number'],
  'bom': ['物料清单', 'BOM', 'bill of materials'],
  'capa': ['纠正预防措施', '纠正和预防措施', 'CAPA'],
  'closing': ['月结', '月末结账', '期末结账'],
  'database': ['数据库', '资料库'],
  'delivery-note': ['发货单', '送货单', '出货单'],
  'expiry': ['效期', '有效期', '保质期'],
  'export': ['导出', '汇出'],
  'freeze': ['冻结', '锁定'],
  'import': ['导入', '汇入'],
  'inspection': ['质检', '品检', '质量检验'],
  'inventory': ['库存', '存货'],
  'inventory-en': ['stock', 'inventory'],
  'item-code': ['物料编码', '物料代码', '存货编码', '料号'],
  'login': ['登录', '登陆', '登入'],
  'login-en': ['sign in', 'log in', 'login', 'log on'],
  'mrp': ['物料需求计划', 'MRP'],
  'network': ['网络', '网路'],
  'nonconforming': ['不合格品', '不良品'],
  'password': ['密码', '口令'],
  'picking': ['拣货', '拣配'],
  'print': ['打印', '列印'],
  'printer': ['打印机', '印表机'],
  'production-order': ['生产订单', '生产工单', '生产任务单'],
  'purchase-order': ['采购订单', '采购单'],
  'requisition': ['请购单', '采购申请'],
  'reversal': ['红冲', '冲红', '冲销'],
  'sales-order': ['销售订单', '销售单'],
  'scanner': ['扫码枪', '扫描枪', '条码枪'],
  'serial-number': ['序列号', 'SN', 'serial number'],
  'server': ['服务器', '伺服器'],
  'software': ['软件', '软体'],
  'stock-count': ['盘点', '盘库', '盘存'],
  'supplier': ['供应商', '供货商', '供方'],
  'supplier-en': ['supplier', 'vendor'],
  'trace': ['追溯', '溯源'],
  'transfer': ['调拨', '移库'],
  'udi': ['唯一标识', 'UDI'],
  'unapprove': ['反审核', '弃审', '取消审核', '撤销审核'],
  'unfreeze': ['解冻', '解除冻结', '取消冻结'],
  'warehouse': ['仓库', '库房'],
  'warehouse-bin': ['库位', '货位', '仓位', '储位'],
};

const rows: { [N in RegisterName]?: RegisterRow<N>[] } = {
  synonyms: Object.entries(erpTerms).map(([id, terms]) => ({ id, terms, active: true })),
};

export const builtInRows = <N extends RegisterName>(register: N): RegisterRow<N>[] => rows[register] ?? [];

export const builtInRow = <N extends RegisterName>(register: N, id: string): RegisterRow<N> | undefined =>
  builtInRows(register).find((row) => row.id === id);
