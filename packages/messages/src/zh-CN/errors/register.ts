import type { register as en } from '../../en/errors/register.ts';
import type { Translation } from '../../translate.ts';

export const register = {
  'register.importInterrupted': '导入在保存前 {stored} 行后中断。{cause}请重新导入同一文件以完成导入。',
  'register.changedDuringImport': '{register}/{id} 在导入期间被修改，请重新导入。',
  'register.unknownReference': '主数据 {register} 中没有 {id}，请先新增。',
  'register.unknownReferences': '部分行引用了不存在的记录。',
} satisfies Translation<typeof en>;
