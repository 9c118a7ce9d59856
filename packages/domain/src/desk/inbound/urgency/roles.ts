/** The roles that words have in a report of trouble. No word decides alone; `grammar.ts` combines them. */

const anyOf = (...patterns: RegExp[]): RegExp =>
  new RegExp(patterns.map(({ source }) => source).join('|'), 'gu');

const english = (pattern: RegExp | string): RegExp =>
  new RegExp(
    String.raw`(?<![a-z\d-])(?:${typeof pattern === 'string' ? pattern : pattern.source})(?![a-z\d])`,
  );

const accessZh = '登录|登陆|登入|进入|连接|连线|访问|打开|开启|启动|使用|响应|运行|运作|[登进连用上起]';
const accessEn =
  '(?:log|sign)(?:ging)?[ -]?(?:in(?:to)?|on)|get(?:ting)? (?:in(?:to)?|on)|com(?:e|ing) (?:back )?up|(?:access|reach|connect|open|load|start|boot|work|respond)(?:ing|s)?|use|available|accessible';
const negationEn = String.raw`\w+n't|cant|wont|cannot|not|unable|nobody|no[ -]?one|none|nothing|stopped|fail(?:s|ed)|refuses`;

/** Matched against lower-case text in simplified characters. */
export const roles = {
  /** Something has stopped altogether. */
  crash: anyOf(
    /[宕当死]机|瘫痪|崩溃|卡死|白屏|[挂崩瘫宕死垮坏](?:掉|了|啦|$)|[没无]有?[反响回]应|不可用|中断/,
    english(
      /(?<!(?:drop|drill|scroll|break|write|round|slow)(?:s|ed|ing)? (?:\w+ )?)down|offline|outage|crash(?:ed|es)?|dead|died|frozen|hung|broken|unreachable|unavailable|unresponsive|unusable|inaccessible|locked out|50[234]/,
    ),
  ),
  /** A negated verb of access, including the Chinese potential form, as in 登不上. */
  noAccess: anyOf(
    new RegExp(
      `(?:${accessZh})不(?:[进上起][去来]?|[了去来到通成回])|打不开|开不[了起]|(?:无法|不能|没办?法)(?:正常)?(?:${accessZh})|(?:${accessZh})失败`,
    ),
    english(String.raw`(?:${negationEn})(?: [\w']+){0,4}? (?:${accessEn})`),
  ),
  /** Business has stopped. */
  halt: anyOf(
    /停[工线摆滞]|[全都]部?停|干等|闲着|手工|手写|(?:无法|不能|没法)(?:正常)?(?:办公|工作|干活|作业|生产|发货|出货)|[干做]不了|[发出]不了货/,
    english(/standstill|halt(?:ed)?|idle|(?:has|have|is|are) stopped|on paper|at a stop/),
  ),
  /** Any sign that something is wrong. */
  trouble: anyOf(
    /没|不[了上开到出动通进起去来行能对]|无法|[报出]错|错误|失败|异常|故障|问题(?!已)|超时|转圈|空白|[卡断停掉踢]/,
    english(
      `${negationEn}|no|errors?|fail\\w*|blank|stuck|hang\\w*|tim(?:e|es|ed|ing) ?outs?|kicked|blocked|lost|gone|refused|spinning|again|still`,
    ),
  ),
  system: anyOf(
    /系统|服务器|伺服器|数据库|资料库|软[件体]|客户端|正式环境|生产环境|账套|主机|宕机/,
    english(
      /erp|systems?|servers?|database|db|application|software|platform|production|prod|everything|site|outage/,
    ),
  ),
  everyone: anyOf(
    /所有|全部|全[公厂员线体网面]司?|整个|大家|我们都|谁[都也]|各部门|各个|每[台个]|集体|没有?(?:任何)?一[个台]|[没无]人|任何人|大伙|整[厂套栋间]|全都|[十百几]多?[个号]?[人台]/,
    english(
      /all|every(?:one|body)?|nobody|no[ -]?one|none|nothing|whole|entire|any(?:one|body)|not a single|\w+-wide/,
    ),
  ),
  /** One function, document or device. */
  part: anyOf(
    /报表|打印|附件|标签|扫码|按钮|字段|单据|订单|凭证|模板|发票|导[入出]|接口|功能|物料|批号|文件|链接/,
    english(
      /reports?|print\w*|labels?|attachments?|buttons?|fields?|filter|list|export|import|templates?|scanner|link|file|invoice/,
    ),
  ),
  /** It affects few people, or can wait. */
  limited: anyOf(
    /我的|我一个|只有|就我|我自己|[个位新]同事|忘记|密码|不着?急|不受?影响|不耽误|(?:erp|其他|别人|别的|其余|同事)[^不没无恢]{0,6}(?:正常|可以|没问题|没事|能用)/,
    english(
      /my|only|one user|password|no (?:hurry|rush)|not urgent|no impact|erp (?:itself )?is fine|(?:else|others?|colleagues)(?: \w+){0,3} (?:fine|ok|works?)/,
    ),
  ),
  /** Another system than the production ERP. */
  elsewhere: anyOf(
    /测试|培训|演示|药监|税[务局控]|银行|医保|官网|邮箱|旧系统|老系统/,
    english(/test|training|staging|sandbox|uat|dev|demo|oa|portal|website|bank|carrier/),
  ),
  /** What follows it in the sentence is supposed or wished for. */
  supposed: anyOf(
    /如果|假如|假设|万一|要是|一旦|会不会|避免|防止|预防|确保|保证|担心|设置[为成]|希望/,
    english(/if|in case|unless|suppose|would|avoid|prevent|make sure|ensure|so that/),
  ),
  /** The clause is about outages as a subject. */
  topic: anyOf(
    /演练|预案|流程|文档|报告|合同|统计|时长|怎么(?!办|回事|又|都|[登进连打])|如何|计划(?!部|员)|下周|[宕当停]机[后时]/,
    english(/drill|planned|scheduled|procedure|contract|sla|how (?:do|to|can|many)|will be|root cause/),
  ),
  past: anyOf(
    /昨[天晚日]|前天|上周|上个?月|上次|去年|刚才|那次/,
    english(/was|were|yesterday|last (?:night|week|month|time|year)/),
  ),
  /** It goes on now. */
  present: anyOf(/现在|目前|至今|一直|还是|仍|又|从|开始|[起后]/, english(/since|still|now|again|after/)),
  recovered: anyOf(
    /已经?(?:恢复|正常|解决|好)|恢复(?:正常)?了|正常了|好了$|(?<!不)能(?:用|登|进).?了|没有?[宕挂瘫崩]|不是宕机/,
    english(
      /(?:is|are|'s|came) back|(?:works|working|up) again|(?:fine|ok|working) now|(?<!(?:not|n't|never|be|get it) (?:yet |been )?)(?:resolved|recovered)|(?:not|\w+n't) down|no outage|not an outage/,
    ),
  ),
  urgent: anyOf(
    /(?<![不应着])急|紧急|救命|马上|立[即刻]|赶[紧快]|快点|火速/,
    english(/(?<!not )urgent(?:ly)?|asap|emergency|immediately|p1|critical/),
  ),
  /** It asks for an explanation or a change. */
  request: anyOf(
    /如何|怎[么样](?!办|回事)|在哪|能否|可否|可以|请[把将给提发安]|帮[我忙]|想|需要|申请|新增|增加|修改|谢/,
    english(/how (?:do|to|can)|where|c(?:an|ould) (?:i|we)|add|change|send|update|need|like|thanks?/),
  ),
  wantsRecovery: anyOf(
    /(?:请|快|何时|什么时候|多久|马上|立即).{0,6}(?:恢复|修好|抢修)/,
    english(/(?:get|bring) (?:it|us|the \w+) back|please restore|when will it be back/),
  ),
  question: anyOf(/是不是|是否|吗|好像/, english(/^(?:is|are|has|did)/)),
};

export type Role = keyof typeof roles;
