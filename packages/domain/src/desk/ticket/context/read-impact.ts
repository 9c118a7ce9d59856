import { plainText } from '../../inbound/urgency/clauses.ts';
import type { Impact } from '../rules.ts';

const wholeSystem =
  /(?:所有|全部|每个|各个?|哪个)的?模块|[其别][他它的]模块也[^正可能]|整个(?:系统|erp)|\b(?:all|every|any|no) modules?\b|\b(?:whole|entire) (?:system|erp)\b/;
const blockedModule =
  /模块[^,。;\n]{0,8}(?:打不开|[进登]不[去了上]|用不了|无法(?:使用|打开|进入)|不能用|[挂崩瘫])|整个\p{sc=Han}{0,4}模块|\bmodule (?:is (?:down|blocked|unavailable)|(?:does not|doesn't|won't|will not) (?:open|load|start))|\b(?:whole|entire) (?:\w+ )?module\b/u;
const department =
  /(?:(?<![全总内])部门?|科室|车间)的?(?:[\d两二三四五六七八九十几]+[个位名]?)?(?:所有人|人|同事)?全?都|整个\p{sc=Han}{0,3}(?:部|车间)|\b(?:whole|entire) (?:\w+ )?(?:department|team)\b/u;
const oneUser = /(?<!不|不是)(?:就|只有|只影响|仅)我(?!们)|(?<!not )\b(?:only|just) (?:affects )?me\b/;

/** Who is affected, if the text says so. Whether a whole site is down is for `judgeOutage` to say. */
export const impactIn = (message: string): Exclude<Impact, 'site'> | undefined => {
  const text = plainText(message.slice(0, 2_000));
  if (wholeSystem.test(text)) return undefined;
  if (oneUser.test(text)) return 'user';
  if (blockedModule.test(text)) return 'module';
  return department.test(text) ? 'department' : undefined;
};
