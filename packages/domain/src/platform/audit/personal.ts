/**
 * Events hold salted commitments instead of free text and names. The values are stored alongside, so they can be
 * erased without breaking the hash chain.
 */
import { hash } from 'node:crypto';
import { isByCustomer } from '../../desk/ticket/text-readers.ts';
import { canonicalize } from '../signature/canonicalize.ts';
import type { AuditEvent, Commitment, JsonValue, PersonalValue, ReadEvent } from './rules.ts';

const prefix = 'sha256:';
const hexDigits = 64;

export const commitmentOf = (salt: string, value: string): string =>
  `${prefix}${hash('sha256', salt + canonicalize(value))}`;

export const isCommitment = (value: JsonValue | undefined): value is Commitment => {
  if (value === null || typeof value !== 'object' || Array.isArray(value)) return false;
  const { commit, ...more } = value;
  return (
    typeof commit === 'string' &&
    commit.length === prefix.length + hexDigits &&
    commit.startsWith(prefix) &&
    Object.keys(more).length === 0
  );
};

const visit = (value: JsonValue, found: (commit: string) => void): void => {
  if (value === null || typeof value !== 'object') return;
  if (isCommitment(value)) found(value.commit);
  else if (Array.isArray(value)) for (const v of value) visit(v, found);
  else for (const v of Object.values(value)) visit(v, found);
};

type Committing = Pick<AuditEvent, 'changes' | 'reason'>;

export const eachCommitment = ({ changes, reason }: Committing, found: (commit: string) => void): void => {
  if (reason !== undefined) visit(reason, found);
  for (const c of changes) {
    visit(c.old, found);
    visit(c.new, found);
  }
};

export const commitmentsIn = (event: Committing): Set<string> => {
  const all = new Set<string>();
  eachCommitment(event, (commit) => all.add(commit));
  return all;
};

/** Returns an error if a stored value does not match the event's commitments. Erased values are not an error. */
export const personalValuesError = (
  event: Committing,
  values: readonly PersonalValue[],
): string | undefined => {
  if (values.length === 0) return;
  const commitments = commitmentsIn(event);
  for (const { commit, salt, value } of values) {
    if (!commitments.has(commit)) return 'a value lies beside it that it does not commit to';
    if (commitmentOf(salt, value) !== commit) return 'a value beside it is not the one it commits to';
  }
  return;
};

export const readEvent = ({ reason, ...event }: AuditEvent, values: readonly PersonalValue[]): ReadEvent => {
  if (reason === undefined) return event;
  return { ...event, reason: values.find((v) => v.commit === reason.commit)?.value ?? null };
};

const reveal = (value: JsonValue, texts: ReadonlyMap<string, string>): JsonValue => {
  if (isCommitment(value)) return texts.get(value.commit) ?? value;
  if (Array.isArray(value)) return value.map((one) => reveal(one, texts));
  if (value === null || typeof value !== 'object') return value;
  return Object.fromEntries(Object.entries(value).map(([key, one]) => [key, reveal(one, texts)]));
};

/** Like `readEvent`, but also resolves the texts in `changes`. Erased values remain commitments. */
export const revealedEvent = (event: AuditEvent, values: readonly PersonalValue[]): ReadEvent => {
  const texts = new Map(values.map(({ commit, value }) => [commit, value]));
  const changes = event.changes.map((change) => ({
    path: change.path,
    old: reveal(change.old, texts),
    new: reveal(change.new, texts),
  }));
  return { ...readEvent(event, values), changes };
};

/**
 * Customers see only an event's reason, and not a postponement's. On tickets and their quality reviews they see only their own,
 * and none on a ticket that was `refiled`, or its approvals.
 */
export const shownValues = (
  event: AuditEvent,
  values: readonly PersonalValue[],
  customer: string | undefined,
  refiled?: ReadonlySet<string>,
): PersonalValue[] => {
  if (customer === undefined) return [...values];
  // An approval's number begins with its subject's.
  const [kind, no = ''] = event.stream.split(/[/.]/);
  const isOfTicket = kind === 'ticket' || kind === 'oversight';
  const isInternal = event.action === 'site-upgrade.postponed' || (isOfTicket && !isByCustomer(event));
  return isInternal || refiled?.has(no) ? [] : values.filter(({ commit }) => commit === event.reason?.commit);
};
