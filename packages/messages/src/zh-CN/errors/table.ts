import type { table as en } from '../../en/errors/table.ts';
import type { Translation } from '../../translate.ts';

export const table = {
  'table.openQuote': '此处的引号没有闭合。',
  'table.textAfterQuote': '结束引号后还有内容，单元格内的引号请写两次。',
  'table.badDate': '“{text}”不是有效日期，请使用四位年份，例如 2026-01-05 或 2026-01-05 17:30。',
  'table.ambiguousDate':
    '无法确定“{text}”中日和月的顺序。请把年份写在最前，或使用 --date-order dmy 或 mdy（API：dateOrder=）。',
  'table.unknownEncoding':
    '无法识别编码“{encoding}”，请使用 utf-8、utf-16le、gbk、big5 或 windows-1252 等名称。',
  'table.nul': '此处有 NUL 字符，请删除。',
  'table.encodingUnclear':
    '无法判断文件的编码。请另存为 UTF-8（Excel 中选择“CSV UTF-8”），或用 --encoding（API：encoding=）指定，例如 gbk、big5 或 windows-1252。',
  'table.wrongEncoding':
    '文件不是有效的 {encoding} 编码。请另存为 UTF-8，或用 --encoding（API：encoding=）指定正确的编码。',
  'table.atLine': '第 {line} 行：{cause}',
  'table.hiddenColumn': '已忽略隐藏列“{heading}”。',
  'table.unknownColumn': '已忽略无法识别的列“{heading}”。',
  'table.duplicateColumn':
    '第 {first} 列和第 {second} 列都是 {column}，请删除或重命名“{firstHeading}”或“{secondHeading}”。',
  'table.missingColumn': '表头缺少 {wanted} 列。现有的列：{found}。',
  'table.noKnownColumn': '表头中没有可识别的列。现有的列：{found}。',
  'table.rowNumbers': '已忽略第 1 列的序号。',
  'table.noHeading': '第 {column} 列没有标题，但第 {line} 行在该列有值。请添加标题，或给含分隔符的值加引号。',
  'table.ignoredTitle': '已忽略表头上方的标题（共 {count} 行）：第 {lines} 行。',
  'table.ignoredComments': '已忽略注释和重复的表头（共 {count} 行）：第 {lines} 行。',
  'table.tooManyRows': '文件超过单次导入 {limit} 行的上限，请拆分为多个文件。',
  'table.empty': '文件为空，第一行应为表头。',
  'table.noRows': '表头下没有数据行。',
  'table.errorCell': '单元格 {place}（{column}）的内容为 {text}，请更正或清空。',
  'table.uncalculatedCell': '单元格 {place}（{column}）的公式尚未计算。请用 Excel 或 WPS 打开后重新保存。',
  'table.doubt.uncalculated': '{cells} 的公式尚未计算。请用 Excel 或 WPS 打开后重新保存。',
  'table.doubt.font': '无法识别 {cells} 中 {font} 字体的符号。请改用普通字体输入。',
  'table.doubt.scale': '{cells} 的数字格式 {format} 缩放的倍数与单位不符。请改为普通数字格式，并核对数值。',
  'table.doubt.currency':
    '无法确定 {cells} 的数字格式 {format} 表示哪种货币。请连同币种一起填写，如 USD 5000。',
  'table.doubt.struck': '{cells} 带有删除线。请删除这些行或单元格，或取消删除线。',
  'table.struckOmitted': '未导入带删除线的行和单元格：{cells}。',
  'table.repeatedColumn': '{letter} 列的表头“{name}”重复，已忽略该列。',
  'table.webPage': '无法读取文件：它实际是网页或 XML 文件。请用 Excel 或 WPS 打开，另存为 .xlsx。',
  'table.damaged': '工作簿已损坏（{detail}），请重新另存为 .xlsx。',
  'table.tooManyEntries': '工作簿包含 {count} 个条目，超过 {limit} 个的上限，请将工作表另存为 .csv。',
  'table.password': '工作簿有密码保护，无法读取。',
  'table.unpacksTooLarge': '工作簿解压后超过 {megabytes} MB，请将工作表另存为 .csv。',
  'table.packedTooTightly': '工作簿中的 {fileName} 解压后超过原大小的 {ratio} 倍，请将工作表另存为 .csv。',
  'table.oldFormat': '工作簿是旧版 .xls 文件或有密码保护，请另存为不带密码的 .xlsx 或 .csv。',
  'table.notXlsx': '该文件不是 .xlsx 工作簿，请另存为 .xlsx 或 .csv。',
  'table.sheetMissing': '工作簿已损坏：文件中缺少工作表 {name}。',
  'table.stringMissing': '工作簿已损坏：单元格引用的共享字符串 {value} 不存在。',
  'table.tooManyColumns': '单元格 {place} 超出 {max} 列的上限，请清除其内容。',
  'table.hiddenSheet': '未读取隐藏的工作表“{name}”。',
  'table.otherSheet': '未读取工作表“{name}”，可用 --sheet（API：sheet=）导入。',
  'table.noVisibleSheet': '工作簿中没有含数据的可见工作表，请用 --sheet（API：sheet=）选择：{names}。',
  'table.noSuchSheet': '工作簿中没有含数据的工作表“{wanted}”，请用 --sheet（API：sheet=）选择：{names}。',
  'table.hiddenRows': '未读取隐藏或被筛选掉的行：{lines}。',
  'table.ignoredTotals': '已忽略合计行（共 {count} 行）：第 {lines} 行。',
} satisfies Translation<typeof en>;
