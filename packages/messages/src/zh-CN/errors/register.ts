import type { register as en } from '../../en/errors/register.ts';
import type { Translation } from '../../translate.ts';

export const register = {
  'register.importInterrupted': '导入在保存前 {stored} 行后中断。{cause}请重新导入同一文件以完成导入。',
  'register.changedDuringImport': '{register}/{id} 在导入期间被修改，请重新导入。',
  'register.customerOrStaff':
    '从角色或邮箱看，此人属于客户方，但未填写客户。请填写客户；如为我方同事，请填写我方角色。',
  'register.unknownReference': '主数据 {register} 中没有 {id}，请先新增。',
  'register.unknownReferences': '部分行引用了不存在的记录。',
  'register.cellNotJson': '单元格内容不是有效的 JSON：{detail}',
  'register.scientificNotation': '{text} 已变为科学计数法而丢失数位，请将该列设为文本格式后重新输入。',
  'register.duplicate': '{id} 与 {place} 重复。',
  'register.ambiguous': '{register} 中有多条记录名为“{text}”，请改用编号：{ids}。',
  'register.unknownRole': '“{text}”不是系统角色，也没有合同将其用作升级对象。可用角色：{roles}。',
  'register.unknownCode': '{register} 中不存在 {text}，请先导入或新增。{hint}',
  'register.rowList': '请填写行的列表，每行以 `- id:` 开头。',
  'register.addressIgnored': '已忽略“地址”列：该类主数据不保存通讯地址。',
  'register.notXlsx': '该文件不是 .xlsx，或有密码保护。请另存为不带密码的 .xlsx 或 .csv。',
  'register.unknown': '没有名为 {name} 的主数据。现有：{names}。',
  'register.notFound': '主数据 {register} 中没有 {id}。',
  'register.notDeletable': '主数据 {register} 被其他记录引用，不能删除，请改为修改。',
} satisfies Translation<typeof en>;
