import type { onboarding as en } from '../../en/errors/onboarding.ts';
import type { Translation } from '../../translate.ts';

export const onboarding = {
  'contract.correctsFromStart':
    '本合同尚在录入阶段，修改自合同首日 {from} 起适用。如果是中途变更，请填写生效日期。',
  'contract.paysFromNow':
    '新的服务费、税率和付款条件自今天起适用，已计费的各期仍按原日期。如果合同一开始就是这样约定的，请把生效日期填为 {from}。',
  'contract.extraDay':
    '合同期 {from} 至 {to} 含首尾两天，比整年多一天；这一天会另算一个合同年度，单独计费并发放额度。到期日是否应为 {last}？',
  'servicePlan.unknown': '服务套餐“{text}”不存在。请先新增该套餐，或改用：{plans}。',
  'servicePlan.nameTaken': '已有名为“{name}”的服务套餐。',
  'servicePlan.notFollowed': '合同 {id} 已到期，或并非按服务套餐 {name} 创建。',
  'servicePlan.overlap': '该客户在此期间已有合同 {id}。请变更该合同，或改用其他日期。',
  'servicePlan.amends': '此操作会变更合同。',
  'workbook.at': '{cells}：{cause}',
  'workbook.tooMany':
    '每个文件最多 {customers, number} 家客户，合同与带日期的收款合计最多 {entries, number} 条。请按客户拆分文件。',
  'workbook.tickets': '这是一份工单表。请先导入客户台账，再将此文件作为工单导入。',
  'workbook.codeTaken': '该编号已用于“{name}”。',
  'workbook.rowSkipped': '该行是合计行或没有客户数据，未导入。',
  'workbook.noCustomer': '请填写客户名称。',
  'workbook.continues': '未填客户名称，归入上一行的客户。',
  'workbook.badEmail': '“{text}”不是有效的邮箱地址。',
  'workbook.firstEmail': '只导入第一个邮箱。多位联系人请分行填写。',
  'workbook.tooLong': '内容过长，最多 {max} 个字符。',
  'workbook.yesOrNo': '无法识别“{text}”，请填写“是”或“否”。',
  'workbook.whichOwner': '有多位联系人名叫{name}，请增加“负责人邮箱”列加以区分。',
  'workbook.ownerAssumed':
    '未指定客户负责人，暂由该联系人代表客户签署。如需另行指定，请增加“负责人”和“负责人邮箱”列。',
  'workbook.ownerStays': '{name}仍是客户负责人，如需更换请由管理员撤销其角色。',
  'workbook.invitationCancelled': '导入后，发往原邮箱 {email} 的邀请即作废。',
  'workbook.inviteOwner':
    '尚未向{name}的邮箱 {email} 发出邀请，其暂时无法签署。导入后请由管理员执行 `perennial customer release {customer} --owners-trained-on 日期`（同时授予角色）。',
  'workbook.accountStays':
    '{name}已用 {email} 开通账号，该账号仍可登录。如果该邮箱不属于本人，请由管理员停用该人员，再重新添加客户负责人。',
  'workbook.sharedEmail':
    '{email} 同时用于其他客户或人员，只有其中一方能受邀签署。请为该负责人在每家客户下填写不同的邮箱（可用同一邮箱的别名），然后重新导入。',
  'workbook.termsContinued': '本合同沿用上一份合同 {id} 的条款，包括其中的税率、服务抵扣和文字条款。',
  'workbook.termsNotContinued':
    '本合同只采用所选套餐的条款，不沿用上一份合同 {id}。如需沿用，请不要指定套餐。',
  'workbook.scheduleNotContinued': '合同 {id} 的付款计划与本行的年费、合同期或付款方式不符，未予沿用。',
  'workbook.noOwner': '没有带邮箱的客户负责人，暂时无人能代表该客户签署。',
  'workbook.noSite': '未填站点，按客户名称创建一个站点。',
  'workbook.noStart': '未填开始日期，按到期日倒推整年。',
  'workbook.noEnd': '未填到期日，合同期按一年计。',
  'workbook.noTerm': '无法确定该金额属于哪份合同。请填写合同起止日期，或本文件中的合同编号。',
  'workbook.endsBeforeStart': '到期日 {to} 早于开始日期 {from}。',
  'workbook.extraDay':
    '合同期比整年多一天，这一天会另行计费，并再发放一整年的额度。是否按整年计？请用 --extra-day drop 或 keep 作答（API：extraDay）。',
  'workbook.dayDropped': '已按整年计，到期日提前一天。',
  'workbook.badAmount': '“{text}”不是有效的金额。请写成 120000、¥120,000 或 12万。',
  'workbook.otherCurrency': '请按年费的币种（{currency}）填写该金额。',
  'workbook.smallFee': '年费不足 1,000 元。如果单位是万元，请在表头注明“(万元)”。',
  'workbook.largeFee': '年费高达 1 亿元以上，请核对表头的金额单位。',
  'workbook.totalSpread': '该金额按整个合同期的总额处理，已折算为年费。',
  'workbook.paidUnclear': '无法据此算出已收金额，请直接填写金额。',
  'workbook.unpaidAboveFee': '未收金额超过合同金额。往年欠款请随对应合同填写，或改用“期初欠款”列。',
  'workbook.differs': '与同一合同在其他行的内容不一致。如为不同合同，请分别填写合同编号。',
  'workbook.samePayment': '金额和日期与另一行相同，只计一笔。如确为两笔，请在“流水号”列分别填写。',
  'workbook.paymentsKept': '以前导入的部分收款不在本文件中，已保留。如有误，请在对账单页面冲销。',
  'workbook.balanceIsDue':
    '按截至今天的应付未付金额导入，以后各期另行计费。如果填的是合同总额中尚未收取的部分，请把表头改为“未收”。',
  'workbook.titleKept': '合同已存在，名称保持不变。如需显示此编号，请修订合同名称。',
  'workbook.balanceIgnored': '欠款按年费和已收金额计算，此列未导入。',
  'workbook.paymentsAboveSum': '带日期的收款合计超过了已收金额。',
  'workbook.sumIncludesPayments': '已收金额视为包含带日期的各笔收款，不重复计算。',
  'workbook.overpaid': '已收金额超过整个合同期的费用。',
  'workbook.nothingPaid': '未填已收金额，按尚未收款处理。',
  'workbook.valueIgnored': '无法识别“{text}”，该值未导入。',
  'workbook.sameContract': '合同期和年费与另一行相同，按同一份合同处理。如为不同合同，请分别填写合同编号。',
  'workbook.contractByDate': '该笔收款计入收款当日有效的合同。',
  'workbook.twoVersions': '与 {cell} 的合同同日开始，但内容不同。请更正，或分别填写站点或合同编号。',
  'workbook.overlap': '与 {cell} 的合同期重叠。两份合同都会计费，工单适用较晚开始的一份。',
  'workbook.noPlan': '未填服务套餐，按“{nameZh}”（{name}）处理。',
  'workbook.noFee': '未填年费，暂不计费。',
  'workbook.notInForce': '该客户当前没有有效合同，工单不在服务范围内。',
  'workbook.badContract': '合同内容有误（{path}）：{cause}',
  'workbook.editedSince': '系统中已另行填写或修改，保留系统中的内容。',
  'workbook.paidSince': '系统中另有收款记录，为避免重复计算，该金额未导入。请直接更正合同的期初数据或收款。',
  'workbook.ownTerms': '该合同并非按服务套餐创建，保留原有条款。',
  'workbook.amendedSince': '合同 {id} 已在系统中变更过，本次修改未导入。请通过变更合同来调整。',
  'workbook.needsSignature': '合同 {id} 已在使用，更正须经客户负责人签署后才生效；导入时会发起签署。',
  'workbook.signaturePending': '合同 {id} 有一项变更正在等待签署，请在有结果后重新导入。',
  'workbook.similar':
    '文件中已没有“{old}”。“{name}”是对它的更正，还是新增的？请用 --similar correct 或 add 作答（API：similar）。',
  'workbook.nameOnly': '“{name}”所在行没有其他内容，未导入。如果它是客户，请补充站点、联系人或日期。',
} satisfies Translation<typeof en>;
