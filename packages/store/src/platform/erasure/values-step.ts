/** The trail keeps its commitments and loses the values behind those that are the person's: the chain still verifies. */
import { isCommitment } from '@perennial/domain/platform/audit/personal';
import type { JsonValue } from '@perennial/domain/platform/audit/rules';
import { isReference } from '@perennial/domain/platform/erasure/identity';
import { type Decide, excerptOf, withoutTicked } from '@perennial/domain/platform/erasure/review';
import { contactFields, isOnesContact } from '@perennial/domain/platform/erasure/scrub';
import { systemActor } from '@perennial/domain/scope/rules';
import type { Rows } from '../../core/rows.ts';
import { loadReviewList, type ReviewList } from './review-list.ts';
import type { Done, Work } from './work.ts';

const pageSize = 500;

/** For each commitment that is part of a matching contact, whether it is erased. A contact is decided as a whole. */
const contactValues = (
  { event, personal = [] }: Rows['audit'],
  work: Work,
  decide: Decide,
): Map<string, boolean> => {
  const texts = new Map(personal.map(({ commit, value }) => [commit, value]));
  const verdicts = new Map<string, boolean>();
  const visit = (value: JsonValue): void => {
    if (value === null || typeof value !== 'object') return;
    const members = Object.entries(value).filter(([name]) =>
      ['id', 'person', 'name', ...contactFields].includes(name),
    );
    const contact = Object.fromEntries(
      members.map(([name, one]) => [name, isCommitment(one) ? texts.get(one.commit) : one]),
    );
    const isTheirs = isReference(contact, work);
    if (isTheirs || isOnesContact(contact, work.terms)) {
      const isErased = isTheirs || withoutTicked(contact, work, false, decide) !== contact;
      for (const [, one] of members) if (isCommitment(one)) verdicts.set(one.commit, isErased);
    }
    for (const one of Object.values(value)) visit(one);
  };
  for (const change of event.changes) visit([change.old, change.new]);
  return verdicts;
};

/** The person's messages on these events' tickets, as `stream/seq`. The trail has no name for a contact, but the timeline has. */
const messagesUnderPseudonym = async (
  { rows, session, row, tickets, pseudonym }: Work,
  events: Rows['audit'][],
): Promise<Set<string>> => {
  const numbers = events.map(({ event }) => event.record.id).filter((id) => tickets.has(id));
  const found = await rows.events
    .find({ 'tenant': row.tenant, 'no': { $in: numbers }, 'event.actor.name': pseudonym }, { session })
    .toArray();
  return new Set(found.map(({ no, seq }) => `ticket/${no}/${seq}`));
};

/** The commitments of one event whose values are erased. */
const erasedIn = (row: Rows['audit'], work: Work, list: ReviewList, own: ReadonlySet<string>): string[] => {
  const { stream, customer, event, personal = [] } = row;
  const { person, terms, ownAddresses } = work;
  const isMessage =
    event.action === 'ticket.message-received' &&
    (work.actorIds.includes(event.actor.id) || own.has(`${stream}/${event.seq}`));
  if (isMessage || work.row.streams.includes(stream)) return personal.map(({ commit }) => commit);
  // Another person of the same name keeps it.
  if (stream.startsWith('people/')) return [];
  const decide = list.decideIn({ record: stream, customer });
  const contacts = contactValues(row, work, decide);
  const isErased = (value: string): boolean => {
    if (stream === `erasure/${person}`) return terms.isIn(value);
    if (ownAddresses.isOne(value)) return true;
    const kind = list.kindOf(stream, value) ?? (terms.isIn(value) ? 'text' : undefined);
    return (
      value !== '' &&
      kind !== undefined &&
      decide({ kind, field: 'audit', value, excerpt: excerptOf(value, terms.isIn) }) !== undefined
    );
  };
  return personal
    .filter(({ commit, value }) => contacts.get(commit) ?? isErased(value))
    .map(({ commit }) => commit);
};

export const eraseValues = async (work: Work): Promise<Done> => {
  const { rows, session, row, values } = work;
  const { tenant, person, after } = row;
  const scope = { tenant, actor: systemActor, requestId: `erasure/${person}` };
  const { items, next } = await values.page(scope, { ...(after === '' ? {} : { after }), limit: pageSize });
  const events = await rows.audit
    .find({ _id: { $in: [...new Set(items.map(({ event }) => event))] } }, { session })
    .toArray();
  const list = await loadReviewList(
    work,
    events.map(({ stream }) => stream),
  );
  const own = await messagesUnderPseudonym(work, events);
  const doomed = events.flatMap((one) =>
    erasedIn(one, work, list, own).map((commit) => ({ event: one._id, commit })),
  );
  await list.save();
  const erased = await values.erase(session, scope, doomed);
  return { counts: { 'audit-values': erased }, ...(next === undefined ? {} : { after: next }) };
};
