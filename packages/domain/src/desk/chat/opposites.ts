/** Finds signs that a question and a title share most words but not their action or document. Both are folded. */
import { stem } from '../../platform/search/terms.ts';

/** Words that undo or prevent whatever action they accompany. */
const reversals = [
  /(?<![违相])反(?![馈应映复而正])|取消|撤[销回消]|解[除冻锁绑封]|弃审|[回倒]退|回滚|作废|冲[销红回]|红冲|去[掉除]|\b(?:undo|cancel|revers|revert|revok|void|withdraw|roll ?back)/,
  /恢复|还原|找回|复原|\b(?:restor|recover|undelet)/,
  /禁止|防止|避免|阻止|不让|不想|不要|跳过|\b(?:prevent|avoid|forbid|skip|stop\b)/,
];

/** The members of a set exclude each other. */
const contrasts = [
  [/入库|收货/, /出库|发货/, /退货|退库/],
  [/采购|进货/, /销售/, /生产/, /委外/],
  [/订单/, /入库单/, /出库单/, /退货单/, /调拨单/, /盘点单/, /领料单/, /对账单/, /发票/, /凭证/],
  [/\bpurchas/, /\bsales\b/],
  [/导入|上传/, /导出|下载/],
  [/启用|开启|激活/, /停用|禁用|关闭|关掉|注销/],
  [/新增|新建|添加|创建/, /删除|删掉|移除/, /修改/],
  [/增加|提高|调高|延长/, /减少|降低|调低|缩短/],
  [/应收|收款/, /应付|付款/, /退款/],
  [/合并/, /拆分/],
  [/领料/, /退料/],
  [/盘盈/, /盘亏/],
  [/上架/, /下架/],
  [/安装|升级/, /卸载|降级/],
  [/冻结|锁定/, /释放|放行/],
  [/审核|批准/, /驳回|退回/],
  [/\b(?:import|upload)/, /\b(?:export|download)/],
  [/\b(?:enabl|(?:turn|switch) on)/, /\b(?:disabl|(?:turn|switch) off)/],
  [/\b(?:add\b|creat)/, /\b(?:delet|remov)/],
  [/\b(?:increas|rais)/, /\b(?:decreas|reduc|lower)/],
  [/\b(?:re)?open\b/, /\bclose\b/],
  [/\b(?:approve|accept)/, /\breject/],
  [/\bmerg/, /\bsplit/],
];

const wordsOf = (text: string): string[] => text.match(/[a-z]+/g) ?? [];

/** Whether one text has a word of the other behind a negating prefix, as in unlock and lock. */
const negates = (text: string, other: string): boolean => {
  const stems = wordsOf(other).map(stem);
  return wordsOf(text.replaceAll('-', '')).some(
    (word) => !stems.includes(stem(word)) && stems.includes(stem(word.replace(/^(un|de|dis)(?=...)/, ''))),
  );
};

export const mayBeOpposite = (question: string, title: string): boolean => {
  const hasOnly = (text: string, other: string) => (words: RegExp) => words.test(text) && !words.test(other);
  const [onlyAsked, onlyTitled] = [hasOnly(question, title), hasOnly(title, question)];
  return (
    reversals.some((words) => onlyAsked(words) || onlyTitled(words)) ||
    contrasts.some((set) => set.some(onlyAsked) && set.some((words) => words.test(title))) ||
    negates(question, title) ||
    negates(title, question)
  );
};

/** The verb of a how-to question or title, where its position shows it. */
export const actionOf = (text: string): string | undefined =>
  /(?:如何|怎么样?|怎样)(?:才能|进行|批量|手动|快速)*(?![才进批手快样办回在把给对从用做弄让没不还又总老会能都是这那]|处理|解决|操作|设置)(\p{sc=Han}{2})/u.exec(
    text,
  )?.[1] ?? /\bhow (?:to|(?:do|can|should) (?:i|we|you)) ([a-z]+)/.exec(text)?.[1];
