import type { consoleVariants as en } from '../en/console-variants.ts';
import type { Translation } from '../translate.ts';

export const consoleVariants = {
  'audit.restoreUnacknowledged': '数据库已从较早的备份恢复，审计日志暂停签名。请联系安全管理员登记此次恢复。',
  'approval.gateOfChange': '请在变更上发起并执行。',
  'approval.gateOfEntitlement': '该审批在工单所需额度不足时发起。',
  'approval.gateOfFix': '该审批在提交修复方案时发起。',
  'approval.gateOfMigration': '该审批由迁移在到达此关口时发起。',
  'approval.gateOfUpgrade': '该审批由升级在演练后发起。',
  'attachment.hashFormat': '请重新上传附件。',
  'attachment.noBucket': '尚未连接 S3 存储桶，请联系运维人员。',
  'attachment.notFound': '附件不存在。客户须通过工单读取附件。',
  'attachment.notUploaded': '请先上传附件。',
  'bi.grouping': '该指标不支持此分组维度，可用维度见“指标目录”。',
  'change.approvalRequired': '变更 {no} 的状态为 {state}，请先发起审批。',
  'change.noticeRequired': '客户 {customer} 的合同要求提前通知，请先发布变更通知。',
  'contract.noneInForce': '客户 {customer} 当前没有生效的合同，请先在合同页面录入。',
  'data.notUploadedRemedy': '请在版本页面上传交付物，或由步骤自行获取并校验。',
  'data.rehearsalRemedy': '可在升级页面点击该站点，查看完整输出。',
  'entitlement.approvalRequested': '已发起审批 {no}，请在签署后重新提交。',
  'erasure.notRequested': '尚未申请擦除 {person} 的个人数据，请先申请。',
  'holidays.dropsMost':
    '导入该文件会删除 {year} 年现有 {total} 个日期中的 {dropped} 个。如需保留请选择“追加日期”，确需删除请选择“强制替换”。',
  'holidays.noYear': '“{text}”缺少年份，请补全，或在表单中指定。',
  'holidays.severalYears': '文件包含多个年份（{years}），请在表单中选择一个。',
  'link.noAgent': '连接串指定的站点代理 {agent} 不存在或已吊销，请在站点的“接入 ERP”页面登记代理。',
  'load.ownRows.remedy': '如需替换这些数据并保留 ID，请在该迁移中选择“重新载入”。',
  'migration.checklist.incomplete': '请逐项确认检查清单。',
  'migration.approvalPending': '审批 {no} 正在等待签署（{seats}）。签署后请原样再次提交。',
  'migration.approvalRequested': '已发起审批 {no}（{seats}）。签署后请原样再次提交。',
  'product.noCommands':
    '产品 {product} 还没有定义升级命令。请在站点的“接入 ERP”页面定义，或在方案中填写 recipe 和 checks。',
  'upgradeSetup.stagingBehind':
    '测试系统仍是 {version}。若新版本可从 {version} 直接升级，请将“可从哪些版本升级”改为 >={version}；否则请先打开 {no}，重试站点 {site}。',
  'upgradeSetup.stagingAhead': '测试系统已是 {version}，无法演练。请先打开 {no}，回退站点 {site}。',
  'product.notFound': '产品 {id} 还没有产品文件，请先在站点的“接入 ERP”页面定义产品和升级命令。',
  'proof.differs.remedy': '可通过全量比对列出这些行。',
  'proof.trailOnly': '报告仅与审计记录作了核对。',
  'proof.viewChanged.remedy': '常规复核会用割接时的校验和核对目标库。',
  'quarantine.overall.remedy':
    '请在“隔离区”标签页查看原因，再用“修改方案”修正映射或调高 quarantine.maxPercent。',
  'quarantine.table.remedy':
    '请在“隔离区”标签页查看原因，再用“修改方案”修正映射或在 quarantine.tables 中设置上限。',
  'recovery.noPolicy': '站点 {site} 尚无备份策略，请先在“备份”页面设置。',
  'remedy.connectionUrl': '请在“系统管理 > 凭据”中更正连接串，或在工作进程的环境中设置 env:NAME。',
  'remedy.importCalendar': '请在“系统管理 > 工作日历”中导入，或删除 `hours`。',
  'remedy.listSites': '请使用列表中的站点。',
  'review.noPolicy': '站点 {site} 尚无安全策略，请先在“安全审查”页面设置。',
  'role.trainingRequired': '授予“{role}”角色须有课程 {course} 的有效培训记录，请先在该人员的页面登记。',
  'run.restored': '{no} 是从备份恢复的。请核实站点的实际状态后点击“继续”，并在备注中填写核实结果。',
  'secret.addFirst': '密钥 {name} 不存在，请先在“系统管理 > 凭据”中保存。',
  'service.numberConflict':
    '该编号在数据库和 Temporal 中对应不同的记录，可能由备份恢复引起。请联系运维人员核对并修复数据库与工作流的记录。',
  'service.workflowMissing':
    '{what, select, ticket {工单} upgrade {升级} other {任务}}尚未结束，但其工作流 {workflowId} 未在 Temporal 中运行。系统通常会在两分钟内自动恢复；如未恢复，请联系运维人员核对并修复数据库与工作流的记录。',
  'site.unknown': '站点 {site} 不存在。',
  'site.unknownModule': '模块 {module} 不存在。',
  'siteTest.noAgent': '站点代理 {id} 已吊销或未在此站点登记，请在站点的“接入 ERP”页面登记代理。',
  'siteTest.unsigned': '客户尚未签署此项，请在站点的“接入 ERP”页面提请签署。',
  'smoke.error.remedy': '请修复目标库后重试，或用“修改方案”修改 cutover.smoke，已载入的数据会保留。',
  'smoke.noRows.remedy': '请用“修改方案”修改 cutover.smoke，已载入的数据会保留。',
  'smoke.noRowsAsRole.remedy': '请用“修改方案”修改 cutover.smoke，已载入的数据会保留。',
  'source.envNotAllowed':
    '{tenant} 无权使用 {name}。可请运维人员设置 PERENNIAL_ENV_ALLOW={tenant}={key}，或将连接串保存为密钥（见“系统管理 > 凭据”）。',
  'source.noSecret': '密钥 {key} 不存在，请在“系统管理 > 凭据”中保存。',
  'table.ambiguousDate': '无法确定“{text}”中日和月的顺序。请把年份写在最前，或在表单中选择日期顺序。',
  'table.damagedRow': '本行含有不符合 {encoding} 编码的字节。请重新录入，或在表单中指定正确的编码。',
  'table.encodingUnclear':
    '无法判断文件的编码。请另存为 UTF-8（Excel 中选择“CSV UTF-8”），或在表单中指定，例如 gbk、big5 或 windows-1252。',
  'table.noSuchSheet': '工作簿中没有含数据的工作表“{wanted}”，请在表单中选择：{names}。',
  'table.noVisibleSheet': '工作簿中没有含数据的可见工作表，请在表单中选择：{names}。',
  'table.otherSheet': '未读取工作表“{name}”，可在表单中指定该工作表后导入。',
  'table.wrongEncoding': '文件不是有效的 {encoding} 编码。请另存为 UTF-8，或在表单中指定正确的编码。',
  'target.ddl.notDrafted.remedy':
    '请在表单中指定目标库用户有权创建对象的空模式，安装缺少的扩展，或在表单中排除该表。',
  'ticket.signaturesRequired': '该修复方案须签署审批，请签署审批 {no}。',
  'ticket.unknownName':
    '未找到{what, select, person {人员} group {维护组} other {记录}} {id}，请先新增，或从列表中选择。',
  'upgrade.plan.leftOut': '方案已不包含该站点，请用“修改方案”加入，或另建升级。',
  'upgrade.plan.unsigned': '当前方案尚未签署，请先完成签署再重试。',
  'ticketImport.unknownCustomer': '客户“{name}”不存在。请先新增客户，或更正文件中的名称。',
  'ticketImport.unknownSite': '站点“{name}”不存在。请先新增站点，或更正文件中的名称。',
  'workbook.extraDay': '合同期比整年多一天，这一天会另行计费，并再发放一整年的额度。是否按整年计？',
  'workbook.similar': '文件中已没有“{old}”。“{name}”是对它的更正，还是新增的？',
  'servicePlan.whichTerms': '请勾选包含的服务，或选择约定的 SLA。',
  'workbook.includes':
    '这些合同包含哪些服务？也可以稍后录入；录入之前，不会向客户显示任何服务承诺，工单照常受理。',
  'workbook.asOf': '表中金额统计到哪一天？不填则按 {date}；在该日之前结束的对账期间无法算出余额。',
  'statement.identical': '已有金额、日期和凭证号都相同的记录 {no}，本次未登记。',
  'entitlement.whichRequest': '本次工作对应该客户的哪个服务请求：{requests}？',
  'workbook.struck': '此处带有删除线，是否导入？',
  'workbook.otherAmounts':
    '{headings} 列不会导入，但可能影响欠款。请把实际应付的年费列命名为“年费”、累计收款列命名为“已收”，再重新选择文件。',
  'plan.oldVersion.remedy': '请在方案的 YAML 中改为 `version: 3`，再重新检查。',
  'deliver.stagingGone.remedy': '请点击“重新载入”，新数据将替换这些数据。',
  'workbook.mergedAmount':
    '{ranges} 的金额跨多份合同或多笔收款合并。如需分摊，请逐行填写金额后重新选择文件。',
  'workbook.smallFee': '年费只有 {fee}。如果单位是万元，请在表头注明“(万元)”后重新选择文件。',
  'workbook.sameCustomer': '“{name}”与“{other}”是同一家客户吗？',
  'workbook.excess':
    '{customer}：已收 {paid} 加未收 {unpaid}，比应收的 {fee} 多 {gap}。以哪一列为准？往年欠款请随对应合同另起一行。',
  'workbook.shortfall':
    '{customer}：已收 {paid} 加未收 {unpaid}，比应收的 {fee} 少 {gap}。差额是优惠，还是填错了？',
  'workbook.inviteOwner':
    '尚未向{name}的邮箱 {email} 发出邀请，其暂时无法签署。导入后请由管理员在该人员的页面点击“邀请”；如尚无客户负责人角色，请一并授予。',
  'ticketImport.noSite': '该工单未填写客户和站点。',
  'ticketImport.moduleAssumed': '未填写模块的工单，模块显示为未知。',
  'ticketImport.idTaken':
    '来源“{source}”的 {id} 已导入为 {no}，但标题和创建时间不同。请为此工单改用其他编号。',
  'ticketImport.missingColumn':
    '表头缺少 {fields} 列。工单表须有“工单号”“标题”“创建时间”三列，现有表头：{found}。',
  'ticketImport.columnsIgnored': '以下列未导入：{headings}。',
  'ticketImport.replyCount': '只有数字的回复视为回复次数，未导入。',
  'ticketImport.unknownAccount': '文件中没有账号 {account} 对应的姓名。',
  'ticketImport.unknownValue': '无法识别 {field} 的取值“{value}”，请改为：{allowed}。',
  'ticketImport.valueIgnored': '无法识别 {field} 的取值“{value}”（可选：{allowed}），已使用默认值。',
  'ticketImport.noState': '该工单没有状态，也没有关闭时间，请至少填写一项。',
  'ticketImport.shortYear': '“{text}”的年份只有两位，请写成四位。',
  'upgrade.site.mayHaveRun':
    '安装或迁移步骤可能已改动该站点的数据，请先回退。如已手工恢复，请在重试时勾选“再次执行该步骤”。',
} satisfies Translation<typeof en>;
