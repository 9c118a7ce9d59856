/** Requirements that most ERPs of device makers share. They are a starting point, and no list of what a regulation demands. */
import type { RequirementInput } from '../model.ts';
import { findModule, type KnownModule } from './plan.ts';

/** What vendors call these modules in their master data. */
const moduleNames = {
  inventory: ['stock', 'warehouse', 'wms', '库存', '库存管理', '仓储', '仓储管理', '仓库'],
  production: ['manufacturing', '生产', '生产管理'],
  quality: ['qms', 'qc', '质量', '质量管理'],
  purchasing: ['purchase', 'procurement', '采购', '采购管理'],
  sales: ['sale', '销售', '销售管理'],
  system: ['platform', 'administration', '系统', '系统管理', '平台'],
};

const starters: (RequirementInput & { module: keyof typeof moduleNames })[] = [
  {
    key: 'STD-01',
    module: 'inventory',
    risk: 'high',
    title: {
      en: 'A material lot can be traced to every customer who received it',
      zh: '可从原料批次追溯到所有收货客户',
    },
    tests: [
      {
        kind: 'manual',
        role: 'customer',
        writes: false,
        instruction: {
          en: 'Choose a material lot that went into shipped products. Run the forward trace, and compare it with the issue slips and delivery notes.',
          zh: '选一个已用于生产且成品已发货的原料批次，执行正向追溯，并与领料单、发货单逐项核对。',
        },
        expected: {
          en: 'Every work order, finished lot, shipment and customer is listed, with the same quantities.',
          zh: '列出全部生产工单、成品批次、发货单和客户，数量与单据一致。',
        },
      },
    ],
  },
  {
    key: 'STD-02',
    module: 'inventory',
    risk: 'high',
    title: {
      en: 'A finished lot can be traced to its materials and suppliers',
      zh: '可从成品批次追溯到原料和供应商',
    },
    tests: [
      {
        kind: 'manual',
        role: 'customer',
        writes: false,
        instruction: {
          en: 'Choose a shipped lot or serial number. Run the backward trace, and compare it with its batch record.',
          zh: '选一个已发货的批号或序列号，执行反向追溯，并与批生产记录核对。',
        },
        expected: {
          en: 'Every material lot appears with its supplier and incoming inspection.',
          zh: '列出全部原料批次及其供应商和来料检验记录。',
        },
      },
    ],
  },
  {
    key: 'STD-03',
    module: 'inventory',
    risk: 'high',
    title: { en: 'Expired lots cannot be issued or shipped', zh: '过期批次不能领用或发货' },
    tests: [
      {
        kind: 'manual',
        role: 'customer',
        writes: true,
        instruction: {
          en: 'Prepare one lot that expired yesterday and one that is valid. Try to issue and to ship each.',
          zh: '准备一个昨天到期的批次和一个效期内的批次，分别尝试领料和发货。',
        },
        expected: {
          en: 'The expired lot is refused both times and its stock is unchanged. The valid lot is accepted.',
          zh: '过期批次的领料和发货均被拒绝，库存不变；效期内批次可正常出库。',
        },
      },
    ],
  },
  {
    key: 'STD-04',
    module: 'production',
    risk: 'high',
    title: { en: 'Labels carry the correct UDI', zh: '标签上的 UDI 正确' },
    tests: [
      {
        kind: 'manual',
        role: 'customer',
        writes: true,
        instruction: {
          en: 'Print a label for a test lot and scan it. Compare the result with the item and the lot.',
          zh: '为测试批次打印标签并扫码，将结果与物料档案和批次信息核对。',
        },
        expected: {
          en: 'The device identifier, lot or serial number and dates agree in the code, the printed text and the system.',
          zh: '条码、标签文字和系统中的产品标识、批号或序列号、日期三者一致。',
        },
      },
    ],
  },
  {
    key: 'STD-05',
    module: 'system',
    risk: 'high',
    title: { en: 'Users can do only what their roles allow', zh: '用户只能执行其角色允许的操作' },
    tests: [
      {
        kind: 'manual',
        role: 'customer',
        writes: true,
        instruction: {
          en: 'As a warehouse user, try to release a lot and to change a user’s roles. Then release the lot as a quality user.',
          zh: '用仓库账号尝试放行批次、修改用户角色，再用质量账号放行该批次。',
        },
        expected: {
          en: 'Both attempts of the warehouse user are refused. The quality user succeeds.',
          zh: '仓库账号的两项操作均被拒绝，质量账号放行成功。',
        },
      },
    ],
  },
  {
    key: 'STD-06',
    module: 'system',
    risk: 'high',
    title: {
      en: 'The audit trail records changes and cannot be edited',
      zh: '审计追踪记录每次修改，且不可更改',
    },
    tests: [
      {
        kind: 'manual',
        role: 'customer',
        writes: true,
        instruction: {
          en: 'Change the expiry date of a test lot. Open its audit trail, and try to edit and to delete the entry.',
          zh: '修改测试批次的有效期，查看其审计追踪，并尝试修改和删除该条记录。',
        },
        expected: {
          en: 'The entry shows who, when, and the old and new value. It cannot be edited or deleted.',
          zh: '记录包含操作人、时间、原值和新值，且无法修改或删除。',
        },
      },
    ],
  },
  {
    key: 'STD-07',
    module: 'quality',
    risk: 'high',
    title: { en: 'Only released lots can be shipped', zh: '只有已放行的批次才能发货' },
    tests: [
      {
        kind: 'manual',
        role: 'customer',
        writes: true,
        instruction: {
          en: 'Try to ship a lot that awaits inspection. Release it, and try again.',
          zh: '尝试对待检批次发货；放行后再次发货。',
        },
        expected: {
          en: 'The first attempt is refused and the second succeeds. The release shows who made it and when.',
          zh: '放行前被拒绝，放行后成功；放行记录包含放行人和时间。',
        },
      },
    ],
  },
  {
    key: 'STD-08',
    module: 'quality',
    risk: 'high',
    title: { en: 'Rejected and recalled lots are blocked', zh: '不合格和召回批次被冻结' },
    tests: [
      {
        kind: 'manual',
        role: 'customer',
        writes: true,
        instruction: {
          en: 'Block a test lot that is stored in two warehouses. Try to issue and to ship it from each.',
          zh: '冻结一个存放在两个仓库的测试批次，分别尝试从各仓库领料和发货。',
        },
        expected: {
          en: 'Every attempt is refused, and the lot is not counted as available stock.',
          zh: '所有操作均被拒绝，该批次不计入可用库存。',
        },
      },
    ],
  },
  {
    key: 'STD-09',
    module: 'system',
    risk: 'medium',
    title: {
      en: 'An electronic signature identifies its signer and protects the record',
      zh: '电子签名可识别签署人并保护记录',
    },
    tests: [
      {
        kind: 'manual',
        role: 'customer',
        writes: true,
        instruction: {
          en: 'Sign a test record with a wrong password, and then with the right one. Try to change the signed record.',
          zh: '先用错误密码、再用正确密码签署测试记录，然后尝试修改已签署的记录。',
        },
        expected: {
          en: 'Only the right password signs. Name, time and meaning are shown. A change is refused or needs a new signature.',
          zh: '仅正确密码可签署，并显示签署人、时间和签署含义；修改被拒绝或须重新签署。',
        },
      },
    ],
  },
  {
    key: 'STD-10',
    module: 'system',
    risk: 'medium',
    title: { en: 'Disabled accounts cannot sign in', zh: '已停用的账号不能登录' },
    tests: [
      {
        kind: 'manual',
        role: 'customer',
        writes: true,
        instruction: {
          en: 'Disable a test account that has created a record. Try to sign in with it, and open that record as another user.',
          zh: '停用一个创建过记录的测试账号并尝试登录，再用其他账号查看该记录。',
        },
        expected: {
          en: 'Sign-in is refused. The record still names its author.',
          zh: '登录被拒绝，记录中仍显示原创建人。',
        },
      },
    ],
  },
  {
    key: 'STD-11',
    module: 'purchasing',
    risk: 'medium',
    title: { en: 'Materials are bought only from approved suppliers', zh: '只能向合格供应商采购' },
    tests: [
      {
        kind: 'manual',
        role: 'customer',
        writes: true,
        instruction: {
          en: 'Try to approve a purchase order for an approved supplier, and one for a supplier whose approval has expired.',
          zh: '分别对合格供应商和资质已过期的供应商创建采购订单并审核。',
        },
        expected: {
          en: 'Only the order for the approved supplier is accepted.',
          zh: '只有合格供应商的订单能通过审核。',
        },
      },
    ],
  },
  {
    key: 'STD-12',
    module: 'production',
    risk: 'medium',
    title: { en: 'Work orders use the approved bill of materials', zh: '生产工单使用已批准的物料清单' },
    tests: [
      {
        kind: 'manual',
        role: 'customer',
        writes: true,
        instruction: {
          en: 'Choose an item with an approved and a draft bill of materials. Create a work order for 10 units.',
          zh: '选一个同时有已批准和草稿两版物料清单的产品，创建数量为 10 的生产工单。',
        },
        expected: {
          en: 'The order uses the approved version, with the quantities for 10 units. The draft cannot be chosen.',
          zh: '工单采用已批准版本，用量按 10 件计算；草稿版本不可选。',
        },
      },
    ],
  },
  {
    key: 'STD-13',
    module: 'inventory',
    risk: 'medium',
    title: { en: 'Stock balances agree with stock movements', zh: '库存结存与出入库流水一致' },
    tests: [
      {
        kind: 'manual',
        role: 'customer',
        writes: false,
        instruction: {
          en: 'For three lots, add last month’s receipts to the opening balance and subtract the issues.',
          zh: '选三个批次，用上月期初数量加入库、减出库，算出期末数量。',
        },
        expected: {
          en: 'Each result equals the closing balance in the stock report.',
          zh: '计算结果均与库存报表的期末数量一致。',
        },
      },
    ],
  },
  {
    key: 'STD-14',
    module: 'sales',
    risk: 'medium',
    title: { en: 'Sales records show who received which lot', zh: '销售记录可查明批次的去向' },
    tests: [
      {
        kind: 'manual',
        role: 'customer',
        writes: false,
        instruction: {
          en: 'Open three shipments, and compare them with their signed delivery notes.',
          zh: '打开三张发货记录，与客户签收单核对。',
        },
        expected: {
          en: 'Item, lot or serial number, quantity, date, customer and address agree.',
          zh: '产品、批号或序列号、数量、日期、客户和地址均一致。',
        },
      },
    ],
  },
  {
    key: 'STD-15',
    module: 'system',
    risk: 'medium',
    title: { en: 'Earlier records remain complete and readable', zh: '历史记录完整可读' },
    tests: [
      {
        kind: 'manual',
        role: 'customer',
        writes: false,
        instruction: {
          en: 'Open a batch record and an inspection record from the earliest year, with their attachments. Compare them with copies from before the upgrade.',
          zh: '打开最早年度的一份批记录和一份检验记录及其附件，与升级前留存的副本核对。',
        },
        expected: {
          en: 'Values, signatures and attachments are unchanged and legible.',
          zh: '数据、签名和附件均无变化，显示正常。',
        },
      },
    ],
  },
];

export const startersFor = (modules: KnownModule[]): RequirementInput[] =>
  starters.map((one) => ({
    ...one,
    module: [one.module, ...moduleNames[one.module]].find((name) => findModule(modules, name)) ?? one.module,
  }));
