/** Limits on the trained judgement, which is confidently wrong about wording that it has not seen. */

import { type Clause, clausesOf } from './clauses.ts';
import { verdictOf } from './grammar.ts';
import type { Role } from './roles.ts';

const plainStatement =
  /\b(?:erp|system|server|database|site|everything|application)s?(?: (?:is|are|has been|went|has gone|seems)|'s)?(?: (?:still|now|completely|totally))? (?:down|offline|dead)\b|(?:erp|系统|服务器|数据库) ?(?:又|也|已经?|突然|整个|全部?|都)*(?:[宕当死]机了|[挂崩瘫宕]掉?了|瘫痪了|崩溃了|(?:打不开|登不上|进不去|用不了)(?:了|(?!\p{L})))/u;

/** Only the words before the statement can make it past or supposed. What follows, such as a wish, changes nothing. */
export const saysSystemIsDown = (plain: string): boolean =>
  plain.split(/[。.!?;,\n]/).some((part) => {
    const at = part.search(plainStatement);
    const isExcused = (clause: Clause): boolean =>
      clause.has('supposed') || clause.has('elsewhere') || (clause.has('past') && !clause.has('present'));
    return at >= 0 && !clausesOf(part.slice(0, at)).some(isExcused);
  });

/** Something has crashed, and nothing says that it is only one function. */
export const reportsCrash = (clauses: readonly Clause[]): boolean =>
  verdictOf(clauses) !== 'none' && clauses.some((clause) => clause.has('crash') && !clause.has('part'));

/** "Every" before these counts attempts or rows, not people. */
const repetition = /\b(?:every|all) (?:time|step|attempt|try|line|row|day|month)s?\b/g;

const missingFeature = /\b(?:does not|doesn't) (?:allow|support|offer)\b|不支持|不允许/;

/** A missing feature that everybody wants, or one action that fails every time, has an outage's words without being one. */
export const onlySoundsWide = (plain: string): boolean => {
  const clauses = clausesOf(plain.replace(repetition, ''));
  const has = (...roles: Role[]): boolean => clauses.some((clause) => roles.some((role) => clause.has(role)));
  if (has('crash', 'halt')) return false;
  if (missingFeature.test(plain)) return !has('noAccess');
  return plain.search(repetition) >= 0 && !has('system', 'everyone');
};
