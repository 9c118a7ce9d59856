import type { rota as en } from '../../en/mail/rota.ts';
import type { Translation } from '../../translate.ts';

export const rota = {
  'rota.changed.subject': '值班调整：{rota}',
  'rota.changed.text': '{actor} 调整了值班表“{rota}”，调整后的安排如下：',
  'rota.shift': '{from} 至 {to}：{person}（原为 {old}）',
  'rota.retired.subject': '值班表已停用：{rota}',
  'rota.retired.text': '值班表“{rota}”已停用，您无需再按此表值班。原因：{reason}',
  'rota.nobody': '无人值班',
  'rota.gap.subject': '值班表“{rota}”存在空档',
  'rota.gap.text':
    '{from} 至 {to}，{reason, select, deactivated {值班人 {person} 已停用} noRole {值班人 {person} 没有处理工单的权限} unreachable {值班人 {person} 没有联系方式} other {无人值班}}。请在“值班”页面安排替班，或修改值班表。',
  'rota.calendar': '值班',
  'rota.event': '值班：{person}（{rota}）',
} satisfies Translation<typeof en>;
