/** The headings and values that are understood without a column map: Jira's, Zammad's and the usual Chinese ones. */

/** Where a file has several of a field's headings, the earlier one wins. */
export const headings = {
  id: 'issue key, 问题关键字, 事务关键字, 事务密钥, 问题键, key, ticket number, ticket no, number, no, #, 工单编号, 工单号, 单号, 编号, 问题编号, ticket id, id, ticket, 序号',
  title: 'title, summary, subject, 标题, 工单标题, 主题, 概要, 摘要, 问题标题, 问题, 问题描述',
  description: 'description, body, content, 描述, 问题描述, 工单描述, 内容, 工单内容, 详细描述',
  state: 'state, status, 状态, 工单状态, 处理状态',
  stateCategory: 'status category, 状态类别',
  type: 'type, issue type, work type, ticket type, 类型, 工单类型, 问题类型, 事务类型',
  level: 'level, priority, severity, 级别, 优先级, 等级',
  impact: 'impact, 影响范围',
  urgency: 'urgency, 紧急程度',
  channel: 'channel, via, 渠道, 来源渠道',
  customer:
    'customer, customer id, customer name, organization, organisation, company, custom field (organizations), 客户, 客户名称, 客户编号, 公司, 公司名称, 单位名称',
  site: 'site, site id, 站点, 站点名称, 厂区, 工厂, 现场, site name',
  module: 'module, module id, component/s, components, component, 模块, 所属模块, 组件',
  requester:
    'requester, requester name, reporter, contact, 报告人, 提交人, 请求人, 报修人, 提单人, 反馈人, 反馈人员, 提出人, 提问人, 报障人, 申请人, 来电人, reported by, 联系人, 客户联系人, creator, 创建人',
  requesterEmail: 'requester email, reporter email, email, 邮箱, 联系邮箱',
  requesterPhone: 'requester phone, phone, 电话, 联系电话, 手机',
  assignee: 'assignee, owner, agent, 处理人, 经办人, 负责人, 受理人, 处理人员, 解决人, 跟进人, 工程师',
  tags: 'tags, labels, 标签',
  rating: 'rating, satisfaction rating, 满意度, 评分',
  openedAt:
    'opened at, opened, created, created at, created date, creation date, opening date, 创建时间, 创建日期, 已创建, 提交时间, 报修时间, 登记时间, 受理时间, 报修日期, 提交日期, 登记日期, 日期, 反馈时间, 反馈日期, 提出时间, 提出日期, 受理日期',
  closedAt:
    'closed at, close at, closed, closed date, closing date, resolved, resolved at, solved at, resolution date, 关闭时间, 关闭日期, 解决时间, 解决日期, 已解决, 完成时间, 完成日期',
  updatedAt: 'updated at, updated, 更新时间, 已更新',
  comments: 'comments, comment, messages, 评论, 注释, 备注, 处理记录, 处理过程, 回复',
  replies: 'replies, public comment, public reply, 公开回复',
  notes: 'notes, internal note, internal notes, 内部备注',
  details: 'resolution, solution, environment, 解决方案, 解决结果, 处理结果, 环境',
  attachments: 'attachments, attachment, 附件',
} as const;

export type Field = keyof typeof headings;

/** These take every column that has one of their headings. */
export const repeatable: readonly Field[] = [
  'tags',
  'comments',
  'replies',
  'notes',
  'details',
  'attachments',
];

export const synonyms = {
  state: {
    open: 'new, to do, backlog, selected for development, triaged, responded, in progress, work in progress, in review, assigned, reopened, escalated, pending, pending reminder, pending close, on hold, hold, active, 激活, waiting, waiting for support, waiting for customer, waiting for approval, approving, verifying, 新建, 打开, 开放, 待办, 待处理, 未处理, 待受理, 已受理, 已分配, 已指派, 处理中, 进行中, 正在进行, 重新打开, 挂起, 已挂起, 等待客户, 未解决, 未关闭',
    closed:
      'done, resolved, solved, complete, completed, fixed, 已关闭, 关闭, 已解决, 已完成, 完成, 已完结, 已办结, 已结单',
    cancelled:
      "canceled, declined, rejected, withdrawn, duplicate, merged, won't do, 已取消, 取消, 已撤销, 已作废, 作废, 已拒绝, 已合并",
  },
  type: {
    incident: 'bug, problem, defect, [system] incident, 故障, 事件, 缺陷, 问题',
    request:
      'service request, [system] service request, task, sub-task, story, epic, new feature, improvement, support, it help, 请求, 服务请求, 需求, 任务, 子任务, 改进',
    question: 'inquiry, 咨询, 提问',
    change: 'change request, 变更',
    alert: '告警',
  },
  level: {
    P1: 'p0, highest, blocker, critical, urgent, 最高, 紧急, 致命, 一级',
    P2: 'high, major, 3 high, 高, 严重, 重要, 二级',
    P3: 'p5, medium, normal, low, lowest, minor, trivial, 2 normal, 1 low, 中, 一般, 普通, 低, 最低, 次要, 三级',
    P4: '四级',
  },
  impact: { site: '全站, 整个站点', module: '模块, 整个模块', department: '部门', user: '个人, 个别用户' },
  urgency: { critical: 'urgent, 紧急', high: '高', normal: 'medium, 中, 一般', low: '低' },
  channel: {
    'api': 'web service',
    'portal': 'web, web form, web widget, 门户, 网页',
    'email': 'mail, 邮件',
    'phone':
      'telephone, call, voicemail, phone call inbound, phone call outbound, phone call (incoming), phone call (outgoing), 电话',
    'wecom': '企业微信, 企微',
    'chatbot': 'chat, messaging',
    'self-diagnosis': '',
    'alert': 'monitoring, 告警, 监控',
  },
} as const;

export const listOf = (words: string): string[] => words.split(', ').filter((word) => word !== '');

/** What people type into a cell that has no value. */
export const isBlank = (cell: string): boolean =>
  /^(|[-–—/]+|n\/a|#n\/a|null|none|unassigned|无|暂无|未分配|0000[-/]00[-/]00( 00:00(:00)?)?)$/i.test(cell);
