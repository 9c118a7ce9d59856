/** The headings that people use for the registers' columns. A column's own name always works. */
import type { RegisterName } from '@perennial/domain/customers/register/schema';

const subscribed = '订阅 是否订阅 工单订阅 订阅工单 订阅全部工单 subscribed';

const common: Record<string, string> = {
  'id': '编号 编码 代码 标识 code',
  'name': '名称 姓名 名字 全称',
  'nameZh': '中文名称 中文名 chinese-name',
  'name.zh': '中文名称 中文名 nameZh',
  'name.en': '英文名称 英文名 nameEn',
  'customer': '客户 所属客户 客户编号 客户编码 customer-id',
  'site': '站点 所属站点 站点编号 现场 site-id',
  'locale': '语言 language',
  'timeZone': '时区 tz',
  'url': '网址 访问地址 系统地址 回调地址 链接',
  'version': '版本 版本号',
  'contacts.name': '联系人 联系人姓名 contact contact-name',
  'subscribed': subscribed,
  'contacts.subscribed': subscribed,
  'contacts.email':
    '邮箱 电子邮箱 电子邮件 邮件 邮箱地址 邮件地址 联系邮箱 联系人邮箱 email mail email-address contact-email',
  'contacts.phone':
    '电话 手机 手机号 手机号码 电话号码 联系电话 联系人电话 移动电话 phone mobile tel telephone phone-number mobile-phone mobile-number contact-phone',
};

const specific: Record<RegisterName, Record<string, string>> = {
  'customers': {
    id: '客户编号 客户编码 客户代码 customer-id',
    name: '客户名称 公司名称 单位名称 customer-name company',
    tier: '等级 级别 客户等级 服务等级',
  },
  'sites': {
    id: '站点编号 站点编码 现场编号 site-id',
    name: '站点名称 现场名称 site-name',
    installedVersion: '版本 版本号 已装版本 当前版本 version',
    database: '数据库',
    modules: '模块 已装模块 启用模块 module',
    connection: '连接',
    ring: '升级批次 发布环',
    staging: '预演环境',
    shortNames: '简称 别名',
    accountManager: '客户经理',
  },
  'modules': {
    id: '模块编号 模块编码 module-id',
    name: '模块名称 英文名称 module-name',
    shortNames: '简称 别名',
    numberPatterns: '编号规则 单号规则',
    core: '核心 核心模块 是否核心',
    ownerGroup: '负责组 组 维护组 支持组 责任组 group',
  },
  'interfaces': {
    id: '接口编号 interface-id',
    name: '接口名称',
    kind: '类型 接口类型 type',
    owner: '责任人 负责人',
    lastChange: '最近变更 最近变更时间',
  },
  'changes': {
    id: '变更编号 变更单号 change-id',
    module: '模块 所属模块',
    what: '内容 变更内容 描述 description',
    impact: '影响 影响范围',
    at: '时间 变更时间 日期 变更日期 执行时间 time date',
    by: '执行人 负责人 变更人 操作人 changed-by',
    source: '来源',
  },
  'groups': {
    id: '组编号 group-id',
    name: '组名 组名称 group-name',
    lead: '负责人 组长 leader',
    members: '成员 组员 member',
  },
  'people': {
    'id': '工号 员工编号 员工号 人员编号 账号 employee-id staff-id user-id',
    'name': '员工姓名 full-name',
    'roles': '角色 role',
    'manager': '上级 直属上级 上级主管',
    'groups': '组 所属组 小组 维护组 group',
    'contacts.wecom': '企业微信 企微 wecom',
    'quietHours.from': '免打扰开始',
    'quietHours.to': '免打扰结束',
    'digest': '每日摘要',
    'preferredChannel': '首选通知方式',
  },
  'rotas': {
    name: '值班名称',
    people: '人员 成员 值班人员 值班人 members',
    groups: '维护组 负责的维护组 group',
    startsOn: '开始日期 起始日期 start-date',
    handover: '交接时间 交班时间',
    everyDays: '轮换天数 轮换周期',
  },
  'webhooks': { secret: '密钥', active: '启用 是否启用 enabled' },
  'freezes': {
    'when.kind': '类型 kind',
    'when.from': '开始 开始日期 开始时间 from',
    'when.to': '结束 结束日期 结束时间 to',
    'when.calendar': '日历 calendar',
  },
  'synonyms': { terms: '同义词 词语 synonyms words', active: '启用 是否启用 enabled' },
  'alert-severities': { values: '告警级别取值 告警级别 severities', level: '工单级别 级别' },
  'version-plans': {
    'product': '产品',
    'version': '目标版本',
    'on': '日期 计划日期 date',
    'note.zh': '中文说明',
    'note.en': '英文说明',
  },
};

/** Spaces, case and `-` do not matter in a heading, so `email-address` also matches "E-mail Address". */
export const headingsOf = (register: RegisterName, column: string): string[] =>
  [common[column], specific[register][column]].flatMap((words) => words?.split(' ') ?? []);
