import type { inbound as en } from '../../en/errors/inbound.ts';
import type { Translation } from '../../translate.ts';

export const inbound = {
  'inbound.notFound': '消息 {id} 不存在。',
  'inbound.handled': '这条消息已处理。',
  'inbound.handledAs': '这条消息已处理，见工单 {no}。',
  'inbound.refused': '消息仍保留在待分拣列表中：{detail}',
  'inbound.noSite': '客户 {customer} 还没有站点，请先新增站点。',
  'customer.mailDomainFormat': '请填写 @ 之后的部分，例如 acme.example',
  'customer.publicMailDomain': '公共邮箱任何人都能注册，不能登记为客户的邮箱域名',
  'inbound.targetRequired': '请指定客户（新建工单）或工单号（追加到已有工单），二者选其一。',
  'inbound.ticketEnded': '工单 {no} 已关闭，请重新打开或新建工单。',
  'inbound.unknownCustomer': '客户 {customer} 不存在。',
  'inbound.unknownPerson': '{person} 不是客户 {customer} 的有效用户。',
  'inbound.senderNotFound': '已关联的发件人 {id} 不存在。',
  'inbound.senderRemoved': '该发件人的消息将重新进入待分拣列表',

  'call.notFound': '通话 {id} 不存在。',
  'call.badToken': 'URL 中的令牌有误，或该电话渠道已停用。',
  'call.badForm': '无法解析表单数据。',
  'call.tokenFormat': '请使用 24 至 128 位字母、数字、连字符或下划线。',
  'call.missedAgain': '该号码已有回拨任务',
  'call.wasAnswered': '该来电已接听',

  'channel.notFound': '渠道 {id} 不存在。',
  'channel.exists': '渠道 {id} 已存在',
  'channel.removed': '渠道 {id} 将停止收发消息',
  'channel.kindFixed': '渠道 {id} 的类型为 {kind}，不能修改，请新建渠道。',
  'channel.tooMany': '每个服务商最多可配置 {max} 个渠道。',
  'inbound.domainRefused': '无法登记 {domain}：它是公共邮箱，或该客户已有 20 个邮箱域名。',
  'inbound.notInReview': '该消息不在待核实状态，请直接在工单上调整级别。',
  'inbound.reopenFirst': '工单 {no} 已结束，无法重新打开。请为此次宕机新建工单。',
} satisfies Translation<typeof en>;
