/** Reads what a customer wants from a few words, in Chinese and English. */

const normal = (text: string): string => text.slice(0, 2_000).normalize('NFKC').toLowerCase();

const ticketNumber = /(?<![a-z\d-])t-?(\d{4,15})(?![a-z\d]|-\d)/g;

const productNumber =
  /(?:型[号號]|[规規]格|物料|[产產]品|[批料货貨][号號次]|[编編][码碼]|\b(?:model|part|item|lot|batch|sku)(?: no\.?| number)?)[\s:#为是[【]{0,3}t-?\d+|t-?\d+\s?(?:型|系列|批)/g;

export const ticketNumbersIn = (text: string): string[] => [
  ...new Set(
    [...normal(text).replace(productNumber, ' ').matchAll(ticketNumber)].map(([, digits]) => `T-${digits}`),
  ),
];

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
  /\b(?:thank you|thanks?|thx|many|a lot|(?:very|so) much|ok(?:ay)?|great|perfect|got it|noted|received|cheers)\b|非常|十分|感[谢謝]|[谢謝]{2}|多[谢謝]|好的|收到|明白|辛苦|[你您们了啦👍🙏👌]/gu;

/** These make thanks no less pure, but are none by themselves. */
const pleasantries =
  /\b(?:for (?:your|the) (?:(?:quick|prompt|fast) )?(?:help|support|reply|answer|response)|hi|hello|dear|team|again)\b|[你您]好|各位|大家|的?(?:及时)?(?:支持|帮助|回复|解答)/g;

export const surnames =
  '王李张刘陈杨黄赵周吴徐孙马朱胡郭何林罗高郑梁谢宋唐许韩冯邓曹彭曾肖田董潘袁蔡蒋余于杜叶程魏苏吕丁任卢姚沈钟姜崔谭陆范汪廖石金韦贾夏方邹熊孟秦邱侯江尹薛闫段雷龙黎史陶贺毛郝顾龚邵万覃武钱戴严莫孔';

/** 周工 or 李经理, but not 停工. */
const addressee = new RegExp(`[小老]?[${surnames}](?:工|总|经理|老师)`, 'g');
const solved =
  /\b(?:it )?(?:works(?: now)?|(?:is )?(?:solved|fixed))\b|(?:问题)?(?:确认|已经?)解决|解决了|可以关闭|可以了|没问题了|好了/g;

export const mentionsThanks = (text: string): boolean => /thank|thx|[谢謝]|辛苦|已解[决決]/i.test(text);

/** Whether the text only thanks or confirms. */
export const isCourtesy = (text: string): boolean => {
  const read = normal(text);
  const confirms = read.includes('?') ? [] : [solved];
  const words = [...confirms, courtesy];
  return (
    text.length <= maxQuery &&
    words.some((one) => read.replace(pleasantries, '').search(one) >= 0) &&
    consistsOf(read, addressee, pleasantries, ...words)
  );
};
