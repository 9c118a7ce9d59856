import type { rota as en } from '../../en/errors/rota.ts';
import type { Translation } from '../../translate.ts';

export const rota = {
  'rota.notFound': '值班表 {id} 不存在。',
  'rota.inContract': '无法停用值班表 {id}：合同 {contracts} 的上报规则仍在使用它，请先修订合同。',
  'rota.past': '该时段已经结束。',
  'rota.tooFar': '时段须在一年内结束。',
  'rota.tooMany': '每个值班表最多有 {max} 条尚未结束的替班。',
  'rota.notYours': '您只能转交、调换自己的班次，或接替所在值班表的班次。其他调整请联系组长。',
  'rota.samePerson': '请选择两位不同人员的班次。',
  'rota.notOnCall': '{person} 并非在 {from} 至 {to} 全程值班，请刷新排班后重试。',
  'rota.noOverride': '该替班已不存在，请刷新排班。',
  'rota.notStaff': '{person} 不是在职的内部人员，或没有处理工单的权限。',
  'rota.busy': '值班表刚被他人修改，请刷新后重试。',
  'rota.feedNeedsPerson': '只有人员才能订阅值班日历。请登录，或使用关联了人员的密钥。',
  'rota.noFeed': '该日历地址无效，请在“值班”页面重新生成。',
} satisfies Translation<typeof en>;
