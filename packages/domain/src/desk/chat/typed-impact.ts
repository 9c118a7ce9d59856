import type { TicketFacts } from '../inbound/rules.ts';
import { severities } from './rules.ts';

/** The first match wins, so "everybody in our department" is a department. */
const answers: [RegExp, TicketFacts][] = [
  [/不(?:清楚|知道|确定)|not sure|n't know|no idea/, {}],
  [/(?:就|只有?|仅|只影响)我(?!们)|\b(?:just|only) (?:me|myself|i)\b/, severities.user],
  [/模块|关键业务|停[产线工]|\bmodule\b|\bblocked\b/, severities.blocked],
  [/部门|[^全]部(?!分)|科室|车间|[班小们]组|\b(?:department|team)\b/, severities.department],
  // This says who is affected, but not that the system is down.
  [
    /所有人|全[部厂员]|(?:全|整个)(?:公司|工厂)|大家|\b(?:every(?:one|body)|all (?:users|of us)|whole (?:company|site|plant))\b/,
    { impact: 'site' },
  ],
  [
    /(?<![十百\d])[一两二三几1-3]个?(?:人|同事|用户)|我自己|本人|少数|个别|^我$|^me$|\b(?:myself|a few|(?:one|two|three) (?:person|people|users?|of us))\b/,
    severities.user,
  ],
];

/** A clause that says who or what is not affected. */
const denial =
  /不是|不[止只光仅]|不影响|正常|没问题|没事|\b(?:not (?:just|only|every\w+|all|the|blocked)|fine)\b/;

/** Reads a typed answer to the question about the impact. Empty if it does not say. */
export const impactIn = (text: string): TicketFacts => {
  const clauses = text
    .normalize('NFKC')
    .toLowerCase()
    .split(/[,.;!。]/)
    .filter((clause) => !denial.test(clause));
  return answers.find(([pattern]) => clauses.some((clause) => pattern.test(clause.trim())))?.[1] ?? {};
};
