/** Judges whether a message reports that the whole system is down now. */

import type { Level } from '../../ticket/rules.ts';
import { onlySoundsWide, reportsCrash, saysSystemIsDown } from './bounds.ts';
import { type Clause, clausesOf, plainText } from './clauses.ts';
import { isTrouble, type OutageVerdict, verdictOf } from './grammar.ts';
import { featuresOf, likelihoodOf } from './likelihood.ts';
import type { Role } from './roles.ts';
import trained from './weights.json' with { type: 'json' };

const weights = new Map<string, number>(Object.entries(trained));

/** The likelihood from which a message pages, by what its grammar says. */
const pagesFrom: Record<OutageVerdict, number> = { outage: 0.7, unsure: 0.85, none: 0.93 };
const unsureFrom = 0.08;
/** For a mere supposition, and for a long mail, one of whose passages would pass the lower limit by chance. */
const weakUnsureFrom = 0.3;

/** In letters. The weights were fitted to messages of up to three sentences. */
const passageLength = 220;
const lengthOf = (text: string): number => text.replace(/\p{sc=Han}/gu, 'han').length;

const passagesOf = (plain: string): string[] => {
  const passages: string[] = [];
  for (const sentence of plain.split(/(?<=[。!?;\n]|\. )/)) {
    const fits = passages.length > 0 && lengthOf(`${passages.at(-1)}${sentence}`) <= passageLength;
    passages.push(fits ? `${passages.pop()}${sentence}` : sentence);
  }
  return passages;
};

export const mentionsTrouble = (text: string): boolean =>
  clausesOf(plainText(text)).some((clause) => isTrouble(clause) || clause.has('urgent'));

const readPassages = (plain: string): { clauses: Clause[]; likelihood: number; isLong: boolean } => {
  const passages = passagesOf(plain).map((passage) => {
    const clauses = clausesOf(passage);
    return { clauses, likelihood: likelihoodOf(featuresOf(passage, clauses), weights) };
  });
  return {
    clauses: passages.flatMap((passage) => passage.clauses),
    likelihood: Math.max(...passages.map((passage) => passage.likelihood)),
    isLong: passages.length > 1,
  };
};

type Passages = ReturnType<typeof readPassages>;

const verdictOn = (plain: string, { clauses, likelihood, isLong }: Passages): OutageVerdict => {
  const stated = verdictOf(clauses);
  const isOnlySupposed = clauses.some((clause) => clause.has('supposed')) && !clauses.some(isTrouble);
  // Another passage may say that it is over.
  if (likelihood >= pagesFrom[stated] && !(isLong && stated === 'none') && !onlySoundsWide(plain))
    return 'outage';
  if (stated === 'outage' || saysSystemIsDown(plain) || reportsCrash(clauses)) return 'unsure';
  return likelihood >= (isLong || isOnlySupposed ? weakUnsureFrom : unsureFrom) ? 'unsure' : 'none';
};

export const judgeOutage = (text: string): OutageVerdict => {
  const plain = plainText(text);
  return verdictOn(plain, readPassages(plain));
};

const outageRoles: readonly Role[] = ['system', 'everyone', 'crash', 'halt', 'noAccess'];
/** In letters. So short a remark about the system names nothing that an article could answer. */
const vagueLength = 36;
const worthAskingFrom = { withOutageWords: 0.2, without: 0.75 };

const isWorthAsking = (plain: string, { clauses, likelihood }: Passages): boolean => {
  if (verdictOf(clauses) === 'outage' || saysSystemIsDown(plain)) return true;
  const has = (role: Role): boolean => clauses.some((clause) => clause.has(role));
  if (has('system') && !has('part') && lengthOf(plain) <= vagueLength) return true;
  const hasOutageWords = outageRoles.some(has) && (has('everyone') || !has('limited'));
  return likelihood >= worthAskingFrom[hasOutageWords ? 'withOutageWords' : 'without'];
};

/** As `judgeOutage`, but a doubtful message with too few signs of an outage to ask its writer at once is `faint`. */
export const judgeChat = (text: string): OutageVerdict | 'faint' => {
  const plain = plainText(text);
  const passages = readPassages(plain);
  const verdict = verdictOn(plain, passages);
  return verdict === 'unsure' && !isWorthAsking(plain, passages) ? 'faint' : verdict;
};

const goesOn = /还是|仍|依[然旧]|又不|\b(?:still|again)\b/;
const wideRoles: readonly Role[] = ['system', 'everyone', 'crash', 'halt', 'urgent'];

/** "It still does not work" speaks of its ticket's own trouble, which is an outage only if the ticket is a P1. */
export const judgeReply = (text: string, ticket: { level: Level } | undefined): OutageVerdict => {
  const plain = plainText(text);
  const isSameTrouble =
    ticket !== undefined &&
    ticket.level !== 'P1' &&
    goesOn.test(plain) &&
    !clausesOf(plain).some((clause) => wideRoles.some((role) => clause.has(role)));
  return isSameTrouble ? 'none' : judgeOutage(text);
};
