/** Reading and courses in the inbox and the command palette. */

import { may } from '@perennial/domain/platform/access/policy';
import { vendorOf } from '@perennial/domain/scope/rules';
import { type Entry, entryOf, type Work } from '@perennial/feature-kit/record/entry';
import type { Reading, WorkQuery } from '../../../hooks.ts';
import { controlledDocument } from '../../document/records.ts';
import { course } from '../records.ts';
import { isOwed } from '../rules.ts';
import { competenceOn } from './facts.ts';
import { visibilityOf, visibleCourses } from './visible.ts';

export const learningWork = async ({
  store,
  scope,
  person,
  customer,
  now,
  locale,
}: WorkQuery): Promise<Work[]> => {
  if (person === undefined || customer !== scope.customer || !may(scope, 'course.read')) return [];
  const standings = await competenceOn(store, scope, now, { person });
  return standings
    .filter(({ state, required }) => required && isOwed(state))
    .map(({ kind, item: no, title, dueOn }) => {
      const { name, labels } = kind === 'reading' ? controlledDocument : course;
      return {
        kind: name,
        kindName: labels[locale].singular,
        no,
        title,
        dueOn,
        owner: person,
        ...(kind === 'reading'
          ? { action: 'read', link: `/documents/${no}` }
          : { action: 'learn', link: `/training/courses/${no}` }),
      };
    });
};

export const learningEntries = async (
  { store, scope, now, locale }: Reading,
  text: string,
): Promise<Entry[]> => {
  const [documents, courses, { revisionsOf }] = await Promise.all([
    store.documents.lookUp(vendorOf(scope), { text, limit: 200 }),
    visibleCourses(store, scope, now),
    visibilityOf(store, scope, now),
  ]);
  return [
    ...documents
      .map((one) => ({ ...one, revisions: revisionsOf(one) }))
      .filter(({ revisions }) => revisions.length > 0)
      .flatMap((one) => entryOf(controlledDocument, one, scope, locale) ?? []),
    ...courses.flatMap((one) => entryOf(course, one, scope, locale) ?? []),
  ];
};
