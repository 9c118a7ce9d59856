import type { key as en } from '../../en/errors/key.ts';
import type { Translation } from '../../translate.ts';

export const key = {
  'key.approverRole': 'API 密钥不能使用“{role}”角色，审批人须本人登录。',
  'key.securityAdministratorOnly':
    '只有安全管理员可以创建“{role}”角色的密钥，请联系安全管理员，或选择其他角色。',
  'key.forYourself': '不能为自己创建“{role}”角色的密钥，请由他人创建。',
  'key.customer': 'customer 和 customer-owner 角色须指定客户，其他角色不能指定。',
  'key.notFound': 'API 密钥 {id} 不存在。',
  'key.ended': 'API 密钥 {id} 已吊销或已过期，不能轮换，请新建密钥。',
  'key.notRotatable': 'API 密钥 {id} 是初始化密钥或值班日历地址，不能轮换。',
  'key.signInRequired': '此操作须由本人登录后完成，不能使用 API 密钥。',
  'key.notAuthorised': '此操作须由本人登录后完成。如需使用 API 密钥，请由客户负责人为密钥 {id} 授权。',
} satisfies Translation<typeof en>;
