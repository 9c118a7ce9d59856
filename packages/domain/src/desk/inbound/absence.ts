/** Recognises the wording of absence replies and automatic receipts, which some mail programs send without any header. */

/** Leave and travel are also things that an ERP manages. */
const notErpTerm =
  '(?!单|單|申请|审批|模块|流程|报销|管理|记录|功能|数据|天数|余额|类型|补|费|库|的|员工|人员)';
const leave = '(?:[休请請][年病事婚产產长]?假|[年病婚产產]假|度假|放假|调休|出差|外出|离职|離職)';

const signs = [
  new RegExp(`(?:^|(?:我|本人|目前|正在|现已?|因|今天|本周|[日号])[^,。;!]{0,25})${leave}${notErpTerm}`),
  new RegExp(`${leave}(?:中|在外|期间|通知|至|到)`),
  /不在(?:[办辦]公室|公司|岗|工位|电脑)|返岗|假期(?:中|期间|结束)|(?:节|假|回来|返回)后.{0,6}(?:回复|答复)/,
  /自[动動](?:回[复復覆]|答[复覆]|应答)|[邮郵]件.{0,6}自[动動][发發]/,
  /(?:[无無]法|不能|不便|未能|不方便).{0,6}(?:回[复復覆]|(?:查[看收阅]|处理|收发|接收).{0,3}[邮郵]件)/,
  /out of (?:the )?office|\booo\b|auto(?:matic|mated)?[ -]?(?:reply|response|message)/i,
  /\bon (?:an? )?(?:\w+ )?(?:leave|vacation|holidays?|pto|sabbatical|business trip)\b/i,
  /\bI(?:['’]m| am| will be|['’]ll be) (?:currently )?(?:away|off|out|travell?ing|unavailable|not in)\b/i,
  /(?:limited|no) (?:access to (?:my )?e-?mail|e-?mail access)|(?:upon|on|after) my return|when I (?:return|am back)/i,
  /\b(?:back|return(?:ing)?) (?:in|to) the office|no longer (?:with|works? (?:at|for))/i,
];

const receipt =
  /(?:[邮郵]件|[来來]信|信件).{0,4}收[到悉]|(?:收到|感谢).{0,3}(?:[邮郵]件|[来來]信)|(?:received|thanks?(?: you)? for) your (?:e-?mail|message)|your (?:e-?mail|message) has been received/i;
const laterAnswer =
  /(?:[尽盡]快|稍后|及时).{0,6}(?:[回答][复復覆]|处理|查[看阅])|(?:reply|respond|get back).{0,20}(?:soon|shortly)/i;

export const mayBeAutomatic = (text: string): boolean => {
  const start = text.trim().slice(0, 600).normalize('NFKC').replace(/\s+/g, ' ');
  if (signs.some((sign) => sign.test(start))) return true;
  const rest = start.replace(receipt, '');
  const words = rest.match(/\p{sc=Han}{1,2}|[a-z\d]+/giu)?.length ?? 0;
  // A longer receipt says something about the ticket.
  return rest !== start && words <= (laterAnswer.test(rest) ? 16 : 3);
};
