import type { ticketImport as en } from '../../en/errors/ticket-import.ts';
import type { Translation } from '../../translate.ts';

export const ticketImport = {
  'table.unbalancedQuotes': '本行的引号不成对。请闭合带引号的单元格，单元格内的引号请写两次。',
  'table.damagedRow': '本行含有不符合 {encoding} 编码的字节。请重新录入，或用 --encoding 指定正确的编码。',
  'table.cellCount': '本行有 {found} 个单元格，而表头有 {expected} 列。含分隔符或换行的单元格请加引号。',
  'ticketImport.ambiguousName': '有多条记录名为“{name}”：{ids}。请改用 ID。',
  'ticketImport.unknownCustomer':
    '客户“{name}”不存在。请先新增客户，或在 --map 文件的 values.customer 中配置对应关系。',
  'ticketImport.unknownSite':
    '站点“{name}”不存在。请先新增站点，或在 --map 文件的 values.site 中配置对应关系。',
  'ticketImport.foreignSite': '站点“{name}”不属于客户 {customer}。',
  'ticketImport.unknownModule':
    '模块“{name}”不存在。请先新增模块、在 --map 文件的 values.module 中配置对应关系，或用 --module 指定默认模块。',
  'ticketImport.noSite': '工单未填写客户和站点。请补充，或用 --customer 或 --site 指定默认值。',
  'ticketImport.uncovered': '工单 {id} 尚未关闭，但当前没有适用的合同，导入后不计 SLA。',
  'ticketImport.notAnAgent':
    '{name}没有处理工单的角色，其未关闭的工单暂不指派，姓名记入内部备注。授予客服角色后即可指派。',
  'ticketImport.siteUnknown': '“{customer}”有多个站点，未填站点的工单按“站点未知”导入。',
  'ticketImport.customerWithoutSite': '客户“{customer}”还没有站点，请先新增。',
  'ticketImport.moduleReplaced': '模块“{name}”不存在，已改用默认模块 {module}，原名称记入内部备注。',
  'ticketImport.moduleAssumed': '工单未填写模块，已归入 {module}。可用 --module 指定其他模块。',
  'ticketImport.unknownAssignee': '处理人“{name}”不是在职员工，工单将不设处理人。',
  'ticketImport.noContract': '该工单尚未关闭，但客户 {customer} 没有生效中的合同。请先录入合同。',
  'ticketImport.timeOutOfRange': '时间 {time} 晚于当前时间或早于 1970 年。',
  'ticketImport.closedBeforeOpened': '关闭时间早于创建时间，请检查日和月的顺序。',
  'ticketImport.tooLarge': '工单的文本超过 {megabytes} MB，请把较长的日志改为附件。',
  'ticketImport.idTaken':
    '来源“{source}”的 {id} 已导入为 {no}，但标题和创建时间都不同。如果此文件来自另一个系统，请用 --source 指定来源名称。',
  'ticketImport.changedSince': '该工单在导入后有改动，已导入的工单不会更新。',
  'ticketImport.repeatedId': '请求中已有编号为 {id} 的工单。',
  'ticketImport.sameId': '编号 {id} 与第 {line} 行重复，每张工单只能占一行。',
  'ticketImport.notUploaded': '附件 {name} 尚未上传。',
  'ticketImport.missingColumn':
    '表头中没有 {fields} 对应的列，请在 --map 文件的 columns 中指定。现有的列：{found}。',
  'ticketImport.columnsIgnored':
    '以下列不会导入：{headings}。如需保留，请列入 --map 文件的 columns.details。',
  'ticketImport.recognised': '该文件按 {source} 的导出格式读取。',
  'ticketImport.columnsGuessed': '已按表头识别以下列：{columns}。如有误，请在 --map 文件的 columns 中更正。',
  'ticketImport.replyCount':
    '只有数字的回复被视为回复次数，未导入。如需导入，请在 --map 文件的 columns.replies 中指定该列。',
  'ticketImport.unknownAccount':
    '文件中没有账号 {account} 的姓名，可在 --map 文件的 values.assignee 中指定。',
  'ticketImport.notFound': '导入批次 {id} 不存在或已撤销，可用 perennial import list 查看。',
  'ticketImport.inUse':
    '无法撤销导入批次 {id}：其中 {count} 张工单已有人处理或被引用，如 {tickets}。不需要的未关闭工单请逐张取消。',
  'ticketImport.withdrawal': '此操作会撤销导入批次 {id}。',
  'ticketImport.rowIgnored': '已忽略合计行、注释行或重复的表头。',
  'ticketImport.unknownValue':
    '无法识别 {field} 的值“{value}”。请在 --map 文件的 values.{field} 中将其对应到以下之一：{allowed}。',
  'ticketImport.valueIgnored':
    '无法识别 {field} 的值“{value}”，已使用默认值。可在 --map 文件的 values.{field} 中将其对应到以下之一：{allowed}。',
  'ticketImport.noState': '工单既没有状态也没有关闭时间。请补充，或在 --map 文件中设置 defaults.state。',
  'ticketImport.shortYear':
    '“{text}”的年份只有两位。如果年份在最后，请使用 --date-order dmy 或 mdy；否则请写出四位年份。',
  'ticketImport.orderProven': '根据文件中的其他日期，03/04/2026 这类日期按 {order} 顺序读取。',
  'ticketImport.siteTimeZone': '未注明时区的时间按工单所属站点的时区读取，可用 --time-zone 指定其他时区。',
  'ticketImport.linkKept':
    '附件只有链接，已保留为一条消息。如需导入文件，请下载到“目录/工单编号/文件名”，并使用 --attachments 指定该目录。',
  'ticketImport.lineTooLong': '本行超过 {megabytes} MB，较大的附件请用 path 指定。',
  'ticketImport.notJson': '本行不是有效的 JSON：{detail}',
  'ticketImport.notAnObject': '每行必须是一个 JSON 对象。',
  'ticketImport.notNdjson': '该文件是整篇 JSON，不是 NDJSON。请每行写一张工单，例如用 jq -c 转换。',
  'ticketImport.empty': '文件中没有工单。',
  'ticketImport.noFile': '附件需要提供 path 或 base64 格式的 content。',
  'ticketImport.notBase64': '附件的 content 不是 base64 格式。',
  'ticketImport.fileOutside':
    '附件 {path} 不在 {folder} 之内。请移入该目录，或用 --attachments 指定附件目录。',
  'ticketImport.fileMissing':
    '在 {folder} 中找不到附件 {path}。请补上文件，或用 --attachments 指定附件目录。',
  'ticketImport.fileUnreadable': '无法读取附件 {path}：{cause}',
  'ticketImport.fileTooLarge': '附件 {name} 超过 25 MB。',
  'ticketImport.fileChanged': '附件 {name} 与其 sha256 不符，请重新复制。',
  'ticketImport.fileEmpty': '附件 {name} 是空文件，未导入。',
} satisfies Translation<typeof en>;
