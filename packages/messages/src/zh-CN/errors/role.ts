import type { role as en } from '../../en/errors/role.ts';
import type { Translation } from '../../translate.ts';

export const role = {
  'role.trainingRequired':
    '授予“{role}”角色须有课程 {course} 的有效培训记录，请先通过 `perennial user training` 或 POST /v1/training 登记。',
  'role.selfGrant': '不能为自己授予角色，请联系其他管理员。',
  'role.exclusive': '根据职责分离要求，{person} 已有的角色 {held} 不能与“{role}”兼任，请先撤销原角色。',
  'role.list': '{role}',
  'role.vendorPerson': '{person} 是服务商人员，请授予服务商的角色。',
  'role.customerPerson': '{person} 是客户 {customer} 的人员，请授予客户角色。',
  'role.expiry': '必须晚于 `from`，且在未来一年以内。',
  'role.grantNotFound': '{person} 没有角色授权 {grant}。',
} satisfies Translation<typeof en>;
