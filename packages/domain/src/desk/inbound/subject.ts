/** Reads what a mail's subject says about its thread. */
import { asksForStatus, ticketNumbersIn } from './read-text.ts';

const replyWords = 're|aw|sv|回复|回覆|答复|答覆|返信';
const forwardWords = 'fwd?|wg|tr|转发|轉發|轉寄|転送';
const prefixEnd = String.raw`\s?(?:[[(]\d+[\])])?\s?[:：]`;
const gatewayTag = String.raw`[[【](?:external|ext|外部(?:邮件|郵件)?)[\]】]`;

const startingWith = (words: string): RegExp =>
  new RegExp(String.raw`^(?:[[【][^\]】]{0,30}[\]】] ?)*(?:${words})${prefixEnd}`, 'i');
const replyPrefix = startingWith(replyWords);
const forwardPrefix = startingWith(forwardWords);
const prefixes = new RegExp(
  String.raw`^(?:\s*(?:(?:${replyWords}|${forwardWords})${prefixEnd}|\[T-\d+\]|${gatewayTag}))+`,
  'i',
);

export const isReplySubject = (subject: string): boolean => replyPrefix.test(subject);
export const isForwardSubject = (subject: string): boolean => forwardPrefix.test(subject);

/** Without reply prefixes and our ticket tag. */
export const bareSubject = (subject: string): string => subject.replace(prefixes, '').trim();

const tagged = /[[【]\s?T-\d+\s?[\]】]/gi;
const calledTicket =
  /(?:工[单單][号號]?|\b(?:ticket|case)(?: no\.?| number)?)[\s:#]{0,3}T-?\d+|(?<![\w-])T-?\d+\s?[号號]?工[单單]/gi;
const continued =
  /(?<![\w-])T-\d+\W{0,3}?(?:[补補]充|[还還]是|仍|催|[进進][度展]|跟[进進]|update|follow|still|more info)/gi;

/**
 * The numbers that certainly mean a ticket, the surest first. Products and lots have such numbers too, so any other only
 * suggests one.
 */
export const ticketsMeantBy = (subject: string): string[] => {
  const text = subject.normalize('NFKC');
  const all = ticketNumbersIn(text);
  const bare = bareSubject(text);
  if (asksForStatus(text) || /^#?T-?\d+$/i.test(bare)) return all;
  const marked = [tagged, calledTicket, continued].flatMap((pattern) => text.match(pattern) ?? []);
  const leading = isReplySubject(text) ? /^T-\d+/i.exec(bare) : null;
  return ticketNumbersIn([...marked, ...(leading ?? [])].join(' ')).filter((no) => all.includes(no));
};
