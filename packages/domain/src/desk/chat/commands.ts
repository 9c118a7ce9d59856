/** Recognises what a user asks of the assistant itself, in Chinese and English. */

/** Without case, punctuation and polite words. */
const bare = (text: string): string =>
  text
    .normalize('NFKC')
    .toLowerCase()
    .replace(/\b(?:please|pls|now|thanks)\b|你好|您好|麻烦|请|帮我|帮忙|给我|一下|谢谢|[吧啊呀]/g, ' ')
    .replace(/['’]/g, '')
    .replace(/[^\p{L}\p{N}]+/gu, ' ')
    .trim();

const human =
  '(?:a |an |the |some )?(?:real |live |actual |human |support )*(?:person|human|agent|operator|engineer|representative|someone|somebody|support|staff|customer service)(?: being)?';
const wish = '(?:i (?:want|need|would like|wanna)|id like|can i|could i|let me|how (?:do|can) i)';

const patterns = {
  person: [
    new RegExp(`^(?:${wish} |get me |give me )?${human}$`),
    new RegExp(
      `\\b(?:talk|speak|chat) (?:to|with) ${human}\\b|\\b(?:connect|transfer|put) me (?:through )?(?:to|with) ${human}\\b`,
    ),
    new RegExp(`^(?:contact|is there) ${human}$|^(?:(?:can|could) ${human} )?call me(?: back)?$`),
    /^(?:有没?有?|叫个?)(?:人工|真人|客服|人来)吗?$|^我要投诉$/,
    // 人工 alone also means labour, as in 人工成本.
    /^(?:我?(?:想要?|要|需要)?(?:找|转接?|联系|呼叫|接)?个?)(?:人工|客服|真人|工程师|技术支持|人)+(?:服务|在吗)?$/,
    /(?:转接?|找|我要)人工(?!成本|费|工时|工资|单价)|人工(?:客服|服务(?!费))|[找转]个?(?:真人|客服)|[和跟]真?人(?:说|聊|沟通)/,
  ],
  open: [
    new RegExp(
      `^(?:${wish} (?:to )?)?(?:open|create|raise|submit|file|log|report|new) (?:a |an )?(?:new |support )?(?:ticket|problem|issue|bug|incident|case)$`,
    ),
    /^(?:i|we) have an? (?:problem|issue)$|^我?有个?问题要?反馈$/,
    /^我?(?:想要?|要|需要|怎么|如何)?(?:(?:提交?|新建|创建|建|开|报)一?[个张]?新?(?:工单|单|问题|故障)|报修|报障)$/,
  ],
  status: [
    /^(?:list (?:my )?tickets|where is my ticket|我有哪些工单|我的(?:工单|单子)处理好?了吗)$/,
    /^(?:status|(?:my )?tickets|查询?(?:我的)?工单|我的工单|(?:查询?)?(?:工单)?(?:进度|状态)|查询)$/,
  ],
  menu: [/^(?:menu|菜单)$/],
  cancel: [/^(?:cancel|back|exit|quit|start over|never ?mind|取消|返回|退出|算了|重新开始)$/],
};

export type Command = keyof typeof patterns;

export const commandIn = (text: string): Command | undefined => {
  const read = bare(text);
  return (Object.keys(patterns) as Command[]).find((name) => patterns[name].some((one) => one.test(read)));
};

export const isGreeting = (text: string): boolean =>
  /^(?:(?:hi|hello|hey)(?: there)?|help|good (?:morning|afternoon|evening)|在吗|在不在|有人吗|嗨|哈喽|帮助|[早晚]上好|下午好|)$/.test(
    bare(text),
  );

/** The pattern below backtracks exponentially on repeated words, and such a remark is short. */
const maxRemark = 40;

/** Whether the text only says that the answer has not helped. */
export const isDissatisfied = (text: string): boolean =>
  bare(text).length <= maxRemark &&
  /^(?:(?:我|都|也|已经?|照着?|按|这样|上面|文章|说的|[试做弄看]过?了?|了|还是|仍然?|依然|但是?|可是|这些?|那个|\s)*(?:不行|没有?用|不管用|没有?解决|不对|不是|一样|老样子|不好使|看不懂|没找到|找不到)[了的]?\s?)+$|^(?:(?:i|it|that|this|those|tried|but|still)\s)*(?:(?:did ?nt|did not|does ?nt|does not) (?:help|work)|not (?:working|helpful|it)|no luck|the same|none of (?:these|those|them))$/.test(
    bare(text),
  );

/** The position that a reply such as `2`, `２。` or `第2个` names, from 0. */
export const positionIn = (text: string): number | undefined => {
  const [, digits] = /^(?:选择?|第)?\s?(\d{1,2})\s?[个项]?$/.exec(bare(text)) ?? [];
  return digits === undefined ? undefined : Number(digits) - 1;
};

/** Undefined unless the text is only a yes or a no. */
export const yesOrNo = (text: string): boolean | undefined => {
  if (/^(?:y|yes|yeah|yep|[是对對]的?|嗯+|没错)$/.test(bare(text))) return true;
  return /^(?:n|no|nope|不是?的?|否|[没沒]有)$/.test(bare(text)) ? false : undefined;
};
