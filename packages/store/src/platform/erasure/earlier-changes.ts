/** Finds what erasures by text changed outside the person's customer. They kept no list, but left the pseudonym. */

import { excerptOf } from '@perennial/domain/platform/erasure/review';
import type { EarlierChange } from '@perennial/domain/platform/erasure/rules';
import { isFields } from '@perennial/domain/platform/erasure/scrub';
import type { Scope } from '@perennial/domain/scope/rules';
import type { StoreContext } from '../../core/context.ts';
import { encodeCursor, pairCursor } from '../../core/cursor.ts';
import type { Page } from '../../core/page.ts';
import { registerKey } from '../../customers/register/references.ts';
import { collectionNamed, ownerOf } from './record-name.ts';
import { pseudonymOf } from './subject.ts';
import type { Treatments } from './treatments.ts';

/** Rows read per request. */
const scanRows = 5_000;

/** Copies of other rows, which need no repair of their own. */
const copies = ['jobs', 'deliveries', 'searchArticles'];

/** The texts of a value with their paths, except in the person's own records and in references to their id. */
function* textsIn(
  value: unknown,
  person: string,
  pseudonym: string,
  path: string[] = [],
): Generator<[string, string]> {
  if (typeof value === 'string') yield [path.join('.'), value];
  else if (
    Array.isArray(value) ||
    (isFields(value) && value.person !== person && !(value.id === person && value.name === pseudonym))
  )
    for (const [name, inner] of Object.entries(value))
      yield* textsIn(inner, person, pseudonym, [...path, name]);
}

/** A page may be empty and still have a `nextCursor`. */
export const earlierChanges =
  ({ rows }: StoreContext, treatments: Treatments) =>
  async ({ tenant }: Pick<Scope, 'tenant'>, cursor?: string): Promise<Page<EarlierChange>> => {
    const [from, after] = pairCursor(cursor) ?? ['', ''];
    const erasures = await rows.erasures.find({ tenant }).toArray();
    const people = await Promise.all(
      erasures
        .filter(({ byText }) => byText)
        .map(async (erasure) => {
          const { person } = erasure;
          const own = await rows.registers.findOne({ _id: registerKey(tenant, 'people', person) });
          return { person, customer: own?.customer, pseudonym: pseudonymOf(erasure) };
        }),
    );
    const items: EarlierChange[] = [];
    if (people.length === 0) return { items };
    const collections = Object.entries(treatments).flatMap(([name, how]) =>
      'sweep' in how && !copies.includes(name) && name >= String(from) ? [name] : [],
    );
    let left = scanRows;
    for (const name of collections.sort()) {
      const found = collectionNamed(rows, name)
        .find({ tenant, _id: { $gt: name === from ? after : '' } })
        .sort({ _id: 1 })
        .limit(left);
      for await (const row of found) {
        const owner = ownerOf(name, row);
        for (const { person, customer, pseudonym } of people) {
          if (customer !== undefined && customer === owner.customer) continue;
          for (const [field, text] of textsIn(row, person, pseudonym))
            if (text.includes(pseudonym))
              items.push({
                person,
                ...owner,
                field,
                excerpt: excerptOf(text, (part) => part.includes(pseudonym)),
              });
        }
        left -= 1;
        if (left === 0) return { items, nextCursor: encodeCursor([name, row._id]) };
      }
    }
    return { items };
  };
