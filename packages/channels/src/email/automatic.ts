/** Recognises mail that no person wrote (RFC 3834, and the habits of programs that ignore it). */
import type { InboundDraft } from '@perennial/domain/inbound/rules';
import { first, type Headers } from './headers.ts';
import { type Part, typeParameter } from './mime.ts';

/** It must be set off from the rest, so that a complaint about auto-replies is not taken for one. */
const autoSubject =
  /^[[【(]? ?(自[动動](回[复復覆]|答[复覆]|应答)|(qq|网易)?邮箱自动回复|(休假|假期|外出)自动回复|auto(matic|mated)?[ _-]?(reply|response)|out of (the )?office( auto[ -]?reply| reply)?|abwesenheitsnotiz|automatische antwort|réponse automatique|respuesta automática|自動(返信|応答)) ?([:\]】)]|- |$)|[[【(](自[动動]回[复覆]|auto[ -]?reply)[\]】)]$/i;

const autoHeaders = ['x-autoreply', 'x-autorespond', 'x-autoresponder', 'x-auto-reply', 'x-qq-auto-reply'];

export const hasNullSender = (headers: Headers): boolean => /^\s*<\s*>/.test(first(headers, 'return-path'));

const isAutoReply = (root: Part, subject: string): boolean => {
  const { headers } = root;
  return (
    /^\s*(?!no\b)\w/i.test(first(headers, 'auto-submitted')) ||
    autoHeaders.some((name) => /^\s*(?!no\b|false\b)\S/i.test(first(headers, name))) ||
    /auto[_-]?reply/i.test(first(headers, 'precedence') + first(headers, 'x-precedence')) ||
    /\ball\b/i.test(first(headers, 'x-auto-response-suppress')) ||
    hasNullSender(headers) ||
    (root.type === 'multipart/report' && typeParameter(root, 'report-type') !== '') ||
    autoSubject.test(subject.normalize('NFKC'))
  );
};

/** `own` holds the vendor's support addresses, in lower case. */
export const automaticKind = (
  root: Part,
  from: string,
  subject: string,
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
  if (isAutoReply(root, subject)) return 'auto-reply';
  if (ownList) return undefined;
  if (own.includes(from)) return 'loop';
  const isList = headers.has('list-id') || headers.has('list-unsubscribe');
  return isList || /^\s*(bulk|list|junk)/i.test(first(headers, 'precedence')) ? 'bulk' : undefined;
};
