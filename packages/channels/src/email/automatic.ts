/** Recognises mail that a program sent (RFC 3834, and the habits of programs that ignore it). */
import type { InboundDraft } from '@perennial/domain/desk/inbound/rules';
import { first, type Headers } from './headers.ts';
import { leavesOf, type Part, typeParameter } from './mime.ts';

/** It must be set off from the rest, so that a complaint about auto-replies is not taken for one. */
const autoSubject =
  /^[[【(]? ?(自[动動](回[复復覆]|答[复覆]|应答)|(qq|网易)?邮箱自动回复|(休假|假期|外出)自动回复|auto(matic|mated)?[ _-]?(reply|response)|out of (the )?office( auto[ -]?reply| reply)?|abwesenheitsnotiz|automatische antwort|réponse automatique|respuesta automática|自動(返信|応答)) ?([:\]】)]|- |$)|[[【(](自[动動]回[复覆]|auto[ -]?reply)[\]】)]$/i;

const autoHeaders = ['x-autoreply', 'x-autorespond', 'x-autoresponder', 'x-auto-reply', 'x-qq-auto-reply'];

export const hasNullSender = (headers: Headers): boolean => /^\s*<\s*>/.test(first(headers, 'return-path'));

const absence =
  /out of (the )?office|on (annual |sick |parental )?(leave|vacation|holiday)|休假|休年假|不在[办辦]公室|出差中|自[动動](回[复復覆]|答[复覆])/i;

/** Says that a program sent it, but not why: mail rules, web forms and customers' own ticket systems set these too. */
const isGenerated = (headers: Headers): boolean =>
  /^\s*(?!no\b)\w/i.test(first(headers, 'auto-submitted')) ||
  /\ball\b/i.test(first(headers, 'x-auto-response-suppress')) ||
  hasNullSender(headers);

const isAutoReply = (root: Part, subject: string, text: string): boolean => {
  const { headers } = root;
  return (
    /^\s*auto-replied/i.test(first(headers, 'auto-submitted')) ||
    autoHeaders.some((name) => /^\s*(?!no\b|false\b)\S/i.test(first(headers, name))) ||
    /auto[_-]?reply/i.test(first(headers, 'precedence') + first(headers, 'x-precedence')) ||
    (root.type === 'multipart/report' && typeParameter(root, 'report-type') !== '') ||
    autoSubject.test(subject.normalize('NFKC')) ||
    // Exchange marks an absence reply like a redirected mail, which alone has Resent-From.
    (isGenerated(headers) &&
      headers.has('in-reply-to') &&
      !headers.has('resent-from') &&
      absence.test(text.slice(0, 200)))
  );
};

/** `own` holds the vendor's support addresses, in lower case. */
export const automaticKind = (
  root: Part,
  subject: string,
  text: string,
  own: readonly string[],
): InboundDraft['automatic'] => {
  const { headers } = root;
  const namesUs = (name: string): boolean =>
    (headers.get(name) ?? []).some((value) =>
      value
        .toLowerCase()
        .split(/[\s<>:;,?]+/)
        .some((word) => own.includes(word)),
    );
  // The support address may itself be a group, which marks every customer's mail as a list's.
  const ownList = ['list-post', 'mailing-list', 'x-beenthere'].some(namesUs);
  if (headers.has('x-perennial-delivery') || (!ownList && namesUs('x-loop'))) return 'loop';
  if (isAutoReply(root, subject, text)) return 'auto-reply';
  if (isGenerated(headers)) return 'generated';
  if (ownList) return undefined;
  const isList = headers.has('list-id') || headers.has('list-unsubscribe');
  return isList || /^\s*(bulk|list|junk)/i.test(first(headers, 'precedence')) ? 'bulk' : undefined;
};

/** Gmail's own type, and the disposition of RFC 9078. */
export const isReaction = ({ type, headers }: Part): boolean =>
  type === 'text/vnd.google.email-reaction+json' || /^reaction/i.test(first(headers, 'content-disposition'));

export const buttonOf = (root: Part): InboundDraft['button'] => {
  const parts = leavesOf(root);
  if (parts.some(isReaction)) return 'reaction';
  const isReply = (part: Part): boolean => /^reply$/i.test(typeParameter(part, 'method'));
  return parts.some((part) => part.type === 'text/calendar' && isReply(part)) ? 'meetingReply' : undefined;
};
