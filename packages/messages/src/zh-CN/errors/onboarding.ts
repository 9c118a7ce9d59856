import type { onboarding as en } from '../../en/errors/onboarding.ts';
import type { Translation } from '../../translate.ts';

export const onboarding = {
  'contract.correctsFromStart':
    '本合同尚在录入阶段，修改自合同首日 {from} 起适用。如果是中途变更，请填写生效日期。',
  'contract.paysFromNow':
    '新的服务费、税率和付款条件自今天起适用，已计费的各期仍按原日期。如果合同一开始就是这样约定的，请把生效日期填为 {from}。',
  'contract.extraDay':
    '合同期 {from} 至 {to} 含首尾两天，比整年多一天；这一天会另算一个合同年度，单独计费并发放额度。到期日是否应为 {last}？',
  'contract.creditsWithoutSla': '本合同尚未录入 SLA；录入之前，工单超时不会产生服务抵扣。',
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
  'workbook.noOwner':
    '没有带邮箱的客户负责人，暂时无人能代表该客户确认或签署。可在表中填写“负责人”和“负责人邮箱”列，或导入后在客户页面添加。',
  'workbook.noSite': '未填站点，按客户名称创建一个站点。',
  'workbook.noStart': '未填开始日期，按到期日倒推整年。',
  'workbook.noEnd': '未填到期日，合同期按一年计。',
  'workbook.noTerm': '无法确定该金额属于哪份合同。请填写合同起止日期，或本文件中的合同编号。',
  'workbook.endsBeforeStart': '到期日 {to} 早于开始日期 {from}。',
  'workbook.extraDay':
    '合同期比整年多一天，这一天会另行计费，并再发放一整年的额度。是否按整年计？请用 --extra-day drop 或 keep 作答（API：extraDay）。',
  'workbook.dayDropped': '已按整年计，到期日提前一天。',
  'workbook.badAmount': '“{text}”不是有效的金额。请写成 120000、¥120,000 或 12万。',
  'workbook.refund': '“{text}”是退款。请从对应的收款中扣除，或删除该行，导入后再登记退款。',
  'workbook.otherAmounts':
    '{headings} 列不会导入，但可能影响欠款。请把实际应付的年费列命名为“年费”、累计收款列命名为“已收”，或用 --other-amounts ignore 确认忽略（API：otherAmounts）。',
  'workbook.otherCurrency': '请按年费的币种（{currency}）填写该金额。',
  'workbook.struck':
    '此处带有删除线。不导入请用 --struck omit 作答，照常导入请用 --struck keep（API：struck）。',
  'workbook.mergedAmount':
    '{ranges} 的金额跨多份合同或多笔收款合并。请逐行填写金额，或用 --merged-amount 作答：once 只计入第一行，each 每行各计一次（API：mergedAmount）。',
  'workbook.smallFee':
    '年费只有 {fee}。如果单位是万元，请在表头注明“(万元)”；如果金额无误，请用 --small-fee yuan 作答（API：smallFee）。',
  'workbook.largeFee': '年费高达 1 亿元以上，请核对表头的金额单位。',
  'workbook.totalSpread': '该金额按整个合同期的总额处理，已折算为年费。',
  'workbook.paidUnclear': '无法据此算出已收金额，请直接填写金额。',
  'workbook.unpaidAboveFee': '未收金额超过合同金额。往年欠款请随对应合同填写，或改用“期初欠款”列。',
  'workbook.differs': '与同一合同在其他行的内容不一致。如为不同合同，请分别填写合同编号。',
  'workbook.samePayment': '金额和日期与另一行相同，只计一笔。如确为两笔，请在“流水号”列分别填写。',
  'workbook.paymentsKept': '以前导入的部分收款不在本文件中，已保留。如有误，请在对账单页面冲销。',
  'workbook.balanceIsDue':
    '按金额截止日的应付未付金额导入，以后各期另行计费。如果填的是合同总额中尚未收取的部分，请把表头改为“未收”。',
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
  'workbook.shortfall':
    '{customer}：已收 {paid} 加未收 {unpaid}，比应收的 {fee} 少 {gap}。差额是优惠，还是填错了？请用 --difference discount、paid 或 unpaid 作答（API：difference）。',
  'workbook.excess':
    '{customer}：已收 {paid} 加未收 {unpaid}，比应收的 {fee} 多 {gap}。以哪一列为准？往年欠款请随对应合同另起一行。请用 --difference paid 或 unpaid 作答（API：difference）。',
  'workbook.sameCustomer':
    '“{name}”与“{other}”是同一家客户吗？请用 --same-customer yes 或 no 作答（API：sameCustomer），否则作为新客户导入。',
  'workbook.asOf':
    '表中金额统计到哪一天？不填则按 {date}；在该日之前结束的对账期间无法算出余额。请用 --as-of 作答（API：asOf）。',
  'workbook.includes':
    '这些合同包含哪些服务？也可以稍后录入；录入之前，不会向客户显示任何服务承诺，工单照常受理。请用 --includes 或 --plan 作答（API：includes、plan）。',
  'workbook.badAnswer': '请从以下答案中选择：{allowed}。按单元格作答时写成 F2=答案,F7=答案。',
  'workbook.differenceSettled':
    '{customer}：{answer, select, discount {差额 {gap} 记为优惠} unpaid {以未收为准，已收金额调整 {gap}} other {以已收为准，未收金额（相差 {gap}）不导入}}。',
  'workbook.severalSimilar':
    '“{name}”将作为新客户导入，但它与“{other}”“{second}”都相近。如果是其中一家，请填写全称。',
  'workbook.titleDate': '已按表格标题，将金额截止日定为 {date}。',
  'workbook.titleDateDoubted': '标题中的日期 {date} 晚于今天、早于某笔收款，或与其他标题不一致，未予采用。',
  'workbook.statusIgnored': '无法识别状态“{text}”，合同按起止日期执行并计费。如已提前结束，请填写“已终止”。',
  'workbook.notExpired': '状态为“{text}”，但合同将执行并计费至 {to}。请更正到期日，或将状态改为“已终止”。',
  'workbook.neverRan': '该合同已作废、未签订或在开始前即终止，合同及其金额不导入；此前已导入的保持不变。',
  'workbook.endedEarly': '合同于 {date} 提前终止，服务费计至当日。',
  'workbook.endAssumed':
    '合同已终止但未填终止日，按 {date} 结束，服务费计至当日。如不是这一天，请增加“实际终止日期”列。',
  'workbook.invoicedInFull': '按整个合同期的费用已全额开票处理。如非全额，请填写金额。',
  'workbook.invoicedDiffers': '同一合同各行的已开票金额不一致，均未导入。如为逐张发票，请增加“发票号”列。',
  'workbook.invoicedOnce': '已开票金额在多行重复，只计一次。如为逐张发票，请增加“发票号”列。',
  'workbook.overInvoiced': '已开票金额超过整个合同期的费用。',
  'workbook.recordedSince':
    '系统中另有开票或优惠记录，为避免重复计算，该金额未导入。请直接更正合同的期初数据。',
  'workbook.cellIgnored': '该单元格未导入。{cause}',
  'workbook.whichContract': '该行没有合同编号或起止日期，无法对应到合同，该单元格未导入。',
  'workbook.scientific': '金额为科学计数法，可能已被 Excel 四舍五入，请填写完整的数字。',
  'workbook.totalDiffers': '合同金额与年费、合同期对不上，只按年费计费。',
  'workbook.shareDiffers': '与未收金额不一致，请更正其中一项。',
  'workbook.lengthDiffers': '期限与起止日期不一致，已按起止日期导入。',
  'workbook.unpaidWithoutFee': '该行未填年费，未收金额未导入。',
  'workbook.instalmentsIgnored':
    '无法识别付款方式“{text}”。新合同按套餐的付款周期计费，套餐未规定的按年预收。',
  'workbook.builtInPlan':
    '“{nameZh}”（{name}）是内置套餐，承诺全部十二项服务不限量及 7×24 小时 SLA。如与实际不符，请先修改套餐，或在导入后更正服务条款。',
  'workbook.columnIgnored':
    '{hidden, select, true {隐藏的} other {}}“{heading}”列不导入：{topic, select, serial {只是行号，没有影响。} remark {其中提到的服务内容、优惠或终止均不生效，请到合同页面录入。} staff {为站点指定客户经理之前，相关提醒发给组长。} money {不计入服务费、余额和对账单。} terms {不会产生服务额度或 SLA，请通过“录入服务条款”填写。} other {其内容不会保存到系统中。}}',
  'servicePlan.badIncludes':
    '请写成 desk,training=2,customization=5d，每项服务只写一次。可选的服务：{services}。',
  'servicePlan.whichTerms':
    '请填写条款（--includes、--sla 或 --plan），或单独使用 --keep 或 --unknown。API 字段同名。',
  'newCustomer.nameTaken': '已存在名为 {name} 的客户。',
  'newCustomer.idTaken': '编号 {id} 已被使用。',
  'newCustomer.noStart': '请填写合同的开始日期。',
} satisfies Translation<typeof en>;
