/** Finds the values that a reviewer must decide on, and erases the ticked ones. */
import type { Subject } from './identity.ts';
import { erasedText, type ReviewKind } from './rules.ts';
import {
  anonymous,
  contactFields,
  type Fields,
  isFields,
  isOnesContact,
  rewrite,
  structuralKeys,
} from './scrub.ts';

/** `value` identifies it within its record: a text, or a file's hash. */
export type Candidate = { kind: ReviewKind; field: string; value: string; excerpt: string };

/** Lists the candidate. Returns the kind of its item if that is ticked. */
export type Decide = (candidate: Candidate) => ReviewKind | undefined;

/** Between the name and the addresses in a contact's excerpt. */
export const contactSeparator = ' · ';

const maxExcerpt = 1_000;

/** A short text whole, and of a long one the parts that match. */
export const excerptOf = (text: string, matches: (part: string) => boolean): string => {
  const parts = text.length <= 200 ? [] : text.split(/(?<=[\n。；，！？]|[.,;!?] )/u).filter(matches);
  const shown = parts.length === 0 ? text : parts.map((part) => part.trim()).join(' … ');
  return shown.length <= maxExcerpt ? shown : `${shown.slice(0, maxExcerpt).toWellFormed()}…`;
};

const enteredKind = (key: string, parent: Fields): ReviewKind | undefined => {
  if (key === 'text' && 'label' in parent) return 'field';
  // A ticket and its first event have a channel. Other titles are those of linked records.
  return ['title', 'description'].includes(key) && 'channel' in parent ? 'entry' : undefined;
};

/** `isOwn`: it is the person's ticket or message, so its entries and files are candidates even without a match. */
export const withoutTicked = (
  stored: unknown,
  { terms, pseudonym }: Subject,
  isOwn: boolean,
  decide: Decide,
): unknown => {
  const contactKeys = ['name', ...contactFields];
  return rewrite(stored, (value, key, parent) => {
    const file = isOwn && key === 'attachments' && (isFields(value) ? value.sha256 : value);
    if (typeof file === 'string') {
      const excerpt = isFields(value) ? String(value.name) : file;
      return decide({ kind: 'file', field: key, value: file, excerpt }) ? undefined : value;
    }
    if (isFields(value) && isOnesContact(value, terms)) {
      const text = contactKeys.flatMap((name) => value[name] ?? []).join(contactSeparator);
      return decide({ kind: 'contact', field: key, value: text, excerpt: text })
        ? anonymous(value, pseudonym)
        : value;
    }
    if (typeof value !== 'string' || value === '' || value === erasedText || structuralKeys.has(key))
      return value;
    const kind = (isOwn && enteredKind(key, parent)) || (terms.isIn(value) && 'text');
    if (!kind || (contactKeys.includes(key) && isOnesContact(parent, terms))) return value;
    const field = kind === 'field' ? String(parent.label) : key;
    const ticked = decide({
      kind,
      field,
      value,
      excerpt: excerptOf(value, (part) => kind === 'text' && terms.isIn(part)),
    });
    if (!ticked) return value;
    return ticked === 'text' ? terms.replaceIn(value, pseudonym) : erasedText;
  });
};
