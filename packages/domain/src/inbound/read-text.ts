/** Reads what a customer wants from a few words, in Chinese and English. */

const normal = (text: string): string => text.slice(0, 2_000).normalize('NFKC').toLowerCase();

const ticketNumber = /(?<![a-z\d-])t-?(\d{4,15})(?![a-z\d]|-\d)/g;

export const ticketNumbersIn = (text: string): string[] => [
  ...new Set([...normal(text).matchAll(ticketNumber)].map(([, digits]) => `T-${digits}`)),
];

const system = '(?:systems?|erp|servers?|database|site|everything|production|application|platform)';
const outage = [
  new RegExp(
    `\\b${system}(?:'s| (?:is|are|was|has|have|been|went|gone|seems|appears|to be|still|now|just|again|completely|totally|all))* ` +
      '(?:down|offline|crashed|dead|unreachable|unavailable|inaccessible|not (?:working|responding)|stopped working|broken|frozen|hung)\\b',
  ),
  // These must end the clause: "the system won't start the MRP run" is no outage.
  /\b(?:system|erp|server)(?: (?:isn't|is not) (?:working|responding|loading|available)| is unresponsive| (?:won't|will not|doesn't|does not) (?:start|load|open|work|respond))(?: at all| any ?more)?\s*$/,
  /\b(?:can't|cannot|can not|unable to) (?:access|reach|open|get into|connect to) (?:the |our )?(?:system|erp)(?: at all| any ?more)?\s*$/,
  /\b(?:we have|we're having|we are having|there is|there's) an outage\b|^\s*(?:outage|nothing (?:works|is working)(?: at all| any ?more)?)\s*$/,
  /(?:系统|erp|服务器)(?:突然|整个|全部|完全|彻底|已经|一直|现在|又|都|全| )*(?:不可用|上不去|宕了|卡死|没有?反应|无响应|无法连接|访问不了|起不来|登[录陆]不上去?|挂|坏了|停机了)了?\s*$/,
  /\b(?:nobody|no[ -]?one|none of us) (?:here )?(?:can|is able to) (?:log ?in|sign in|access|work|use)/,
  /\b(?:total|complete|system|erp|major) (?:outage|crash)\b|\bproduction (?:line )?(?:has |is )?(?:stopped|halted)\b/,
  /\b(?:all users|everyone|everybody) (?:is|are) locked out\b/,
  /宕机|当机|瘫痪|全线停|全厂停|停产了/,
  /(?:系统|erp|服务器|数据库|平台)(?:突然|整个|全部|完全|彻底|已经|一直|现在|好像|又|都|全|也|已| )*(?:挂了|挂掉|崩了|崩溃|瘫了|死机|down|停了|进不去|进不了|登不上|登不进|登录不了|登陆不了|无法(?:登录|登陆)|(?:打不开|连不上|用不了|不能用|无法(?:访问|使用|打开))(?=[了啦啊呀请麻急快 ]|$))/,
  /(?:所有人|所有用户|全公司|全厂|全员|大家)都?(?:无法|不能|没法|登不|登录不|登陆不|进不|用不了|打不开)/,
];

/** A clause that denies an outage, supposes one, or speaks of a planned or past one. */
const notNow =
  /\b(?:if|when(?:ever)?|in case|unless|will be|planned|scheduled|yesterday|last (?:night|week|month|time)|no longer|not down|how (?:do|to|can)|avoid|prevent|report (?:on|of|for))\b|如果|假如|万一|要是|避免|防止|预防|演练|预案|计划|昨天|昨晚|上周|上月|上个月|上次|没有?宕机|不是|未发生|宕机(?:时间|时长|报告|记录|原因)/;
const recovered = /\b(?:back (?:up|online|to normal)|(?:works|working|up) again)\b|已经?恢复|恢复正常|恢复了/;

/** Whether the text says that the whole system is down now. */
export const isEmergency = (text: string): boolean => {
  const read = normal(text).replaceAll('’', "'");
  if (recovered.test(read)) return false;
  return read
    .split(/[.!?;,。\n]/)
    .some((clause) => outage.some((one) => one.test(clause)) && !notNow.test(clause));
};

/** Whether nothing but the given words, ticket numbers and punctuation is in the text. */
const consistsOf = (text: string, ...words: RegExp[]): boolean =>
  words.reduce((rest, one) => rest.replace(one, ''), text.replace(ticketNumber, '')).search(/[\p{L}\d]/u) < 0;

const maxQuery = 500;

const statusWords =
  /\b(?:status|progress|any (?:updates?|news)|(?:updates?|news)(?= on| about|\s*\?)|my (?:open )?tickets)\b|我的工单|查工单|查询|进度|进展|状态|处理[得的]?怎么?样|处理到哪/g;
const fillers =
  /\b(?:re|hi|hello|please|pls|thanks|thank you|what'?s|what|is|are|there|the|of|on|about|for|my|our|open|current|tickets?|show|list|check|me|can|could|you|tell|query|request)\b|回复|答复|你好|您好|请问|麻烦|谢谢|帮我|帮忙|我想|一下|工单|目前|现在|当前|处理|如何|怎么样|怎样|什么|[请查看我的是有了吗呢啊]/g;

/** Whether the text asks for the status of tickets and says nothing else. "Order status is wrong" does not. */
export const asksForStatus = (text: string): boolean => {
  const read = normal(text).replaceAll('’', "'");
  return text.length <= maxQuery && read.search(statusWords) >= 0 && consistsOf(read, statusWords, fillers);
};

const courtesy =
  /\b(?:thanks?|thank you|thx|many|a lot|very much|ok(?:ay)?|great|got it|noted|received|cheers)\b|非常|感谢|谢谢|多谢|好的|收到|辛苦|[你您们了啦]/g;

/** Whether the text only thanks or confirms. */
export const isCourtesy = (text: string): boolean =>
  normal(text).search(courtesy) >= 0 && consistsOf(normal(text), courtesy);
