import type { auth as en } from '../../en/errors/auth.ts';
import type { Translation } from '../../translate.ts';

export const auth = {
  'auth.noCustomer': '此客户密钥或会话未关联客户，请重新创建。',
  'auth.unknownCredential': 'API 密钥或会话不存在，或已被撤销。',
  'auth.keyExpired': 'API 密钥已过期，请向管理员申请新密钥。',
  'auth.sessionRevoked': '会话已被撤销，请重新登录。',
  'auth.sessionExpired': '会话已过期，请重新登录。',
  'auth.secondFactorRequired':
    '请先启用双因素认证：依次调用 POST /auth/two-factor/enable 和 /auth/two-factor/verify-totp。',
  'auth.noRole': '您没有生效的角色，请联系管理员授予角色或更新培训记录。',
  'auth.credentialMissing': '请先登录，或通过 `Authorization: Bearer KEY` 提供 API 密钥。',
  'auth.malformedHeader': '`Authorization: Bearer KEY` 中须有且只有一个 API 密钥或会话令牌。',
  'auth.foreignOrigin': '携带会话 Cookie 的请求必须来自 Perennial 页面（Origin 请求头）。',
  'auth.roleWithoutCustomer': '您的客户角色未关联客户，无法执行此操作（{action}）。',
  'auth.siteContact': '您是站点联系人，此内容涉及整个公司。如需查看，请联系服务商将您登记为公司联系人。',
  'auth.setupKey': '初始化密钥不能执行此操作（{action}），请先用 `perennial login` 登录。',
  'auth.roleRequired': '您没有执行此操作（{action}）的权限。所需角色：{role}；您的角色：{held}。',
} satisfies Translation<typeof en>;
