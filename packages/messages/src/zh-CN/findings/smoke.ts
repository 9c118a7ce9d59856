import type { smoke as en } from '../../en/findings/smoke.ts';
import type { Translation } from '../../translate.ts';

export const smoke = {
  'smoke.noRows': '冒烟检查“{id}”未通过：`{sql}` 没有返回任何行。',
  'smoke.noRows.remedy': '请用 `perennial migrate edit-plan` 修改 cutover.smoke，已载入的数据会保留。',
  'smoke.noRowsAsRole': '冒烟检查“{id}”未通过：以角色 {role} 执行 `{sql}` 没有返回任何行。',
  'smoke.noRowsAsRole.remedy': '请用 `perennial migrate edit-plan` 修改 cutover.smoke，已载入的数据会保留。',
  'smoke.error': '冒烟检查“{id}”未通过，数据库报错：{reason}。',
  'smoke.error.remedy':
    '请修复目标库后重试，或用 `perennial migrate edit-plan` 修改 cutover.smoke，已载入的数据会保留。',
  'smoke.notRehearsed': '冒烟检查“{id}”通过函数读取正式表，无法演练，将在载入完成后首次执行。',
  'smoke.afterDelivery': '冒烟检查“{id}”执行无误。数据写入 MySQL 后才检查其结果。',
  'smoke.rows': '查询返回 {rows} 行（{by}）。',
  'smoke.asMigrationUser': '以迁移用户身份',
  'smoke.asRole': '以角色 {name} 的身份',
} satisfies Translation<typeof en>;
