/** Follows a release or regulation change through its documents and courses to each reader and trainee. */
import type { AffectedItem, Affects } from '@perennial/domain/delivery/distribution/rules';
import { answerTo, effectiveOf, shownOf } from '../../document/rules.ts';
import { isMet, versionAt } from '../rules.ts';
import { type Standing, standingsAt, type TrainingFacts } from './competence.ts';

export const traceAffected = (
  facts: TrainingFacts,
  cause: string,
  affects: Affects,
  now: number,
): AffectedItem[] => {
  const standings = Map.groupBy(
    standingsAt(facts, now, true).filter(({ required }) => required),
    ({ item }) => item,
  );
  const peopleOf = (item: string, isDone: (standing: Standing) => boolean): AffectedItem['people'] =>
    (standings.get(item) ?? []).map((one) => {
      const { person, name, customer, record, dueOn } = one;
      return { person, name, customer, ...(isDone(one) ? { doneAt: record?.date } : { dueOn }) };
    });
  const retaught = new Set<string>();
  const documents = facts.documents
    .filter(({ no }) => affects.documents.includes(no))
    .map((document): AffectedItem => {
      const { no: id, owner } = document;
      const shown = shownOf(document);
      const item = { kind: 'document', id, owner, title: shown.content.title } as const;
      const answer = answerTo(document, cause);
      if (!effectiveOf(document) && (shown.state === 'withdrawn' || shown.state === 'discarded'))
        return { ...item, state: 'withdrawn', people: [] };
      if (answer === undefined || answer === 'unchanged')
        return { ...item, state: answer ?? 'open', people: [] };
      const { number: revision, content } = answer.revision;
      if (content.retraining) retaught.add(id);
      const people = peopleOf(id, ({ record }) => Number(record?.version) >= revision);
      return { ...item, state: 'updated', revision, people };
    });
  const courses = facts.courses.flatMap((course): AffectedItem | [] => {
    const { id, owner, title, versions, retired } = course;
    const isRetaught = versionAt(course, now)?.documents.some((no) => retaught.has(no)) === true;
    const isNamed = affects.courses.includes(id);
    if (!isNamed && !isRetaught) return [];
    const item = { kind: 'course', id, owner, title } as const;
    if (retired) return { ...item, state: 'withdrawn', people: [] };
    const answer = versions.find(({ causes }) => causes.includes(cause));
    const people = isRetaught || answer?.retraining ? peopleOf(id, ({ state }) => isMet(state)) : [];
    return { ...item, state: isNamed && !answer ? 'open' : 'updated', revision: answer?.number, people };
  });
  return [...documents, ...courses];
};

export const openItemsOf = (items: AffectedItem[]): number =>
  items.filter(({ state }) => state === 'open').length +
  items.flatMap(({ people }) => people).filter(({ doneAt }) => doneAt === undefined).length;
