/** One collection after the other, a page of rows at a time, in the order of their ids. */
import { holds } from '@perennial/domain/erasure/scrub';
import type { mongo } from 'mongoose';
import type { Rows } from '../core/collections.ts';
import { queueErased } from '../search/queue.ts';
import type { Treatment, Treatments } from './treatments.ts';
import type { Done, Step, Work } from './work.ts';

export const pageSize = 200;

type Swept = { _id: string; tenant: string };

const pageOf = async <Row extends Swept>(
  name: string,
  collection: mongo.Collection<Row>,
  { session, ids, row: { tenant, person, round, after } }: Work,
): Promise<{ page: Row[]; last?: string }> => {
  const of = {
    sweep: `${tenant}/${person}/${round}/${name}`,
    tenant,
    collection: collection as unknown as mongo.Collection<Swept>,
  };
  const wanted = await ids.behind(of, after, pageSize);
  if (wanted.length === 0) return { page: [] };
  const filter = { _id: { $in: wanted } } as unknown as mongo.Filter<Row>;
  const found = (await collection.find(filter, { session }).toArray()) as unknown as Row[];
  const last = wanted.length === pageSize ? wanted.at(-1) : undefined;
  return { page: found.filter((row) => row.tenant === tenant), ...(last === undefined ? {} : { last }) };
};

/** The rows that change, each with its write. */
const changesOf = <Row extends Swept>(
  page: Row[],
  sweep: Extract<Treatment<Row>, { sweep: unknown }>['sweep'],
  { terms, pseudonym, row: { person } }: Work,
): { row: Row; write: mongo.AnyBulkWriteOperation<Row> }[] =>
  page.flatMap((row) => {
    const clean = sweep(row, { terms, pseudonym, person });
    if (clean === row) return [];
    const filter = { _id: row._id } as unknown as mongo.Filter<Row>;
    // The same shape with other texts.
    const replacement = clean as mongo.WithoutId<Row>;
    return [
      {
        row,
        write: clean === undefined ? { deleteOne: { filter } } : { replaceOne: { filter, replacement } },
      },
    ];
  });

const sweepPage = async <Row extends Swept>(
  name: string,
  collection: mongo.Collection<Row>,
  treatment: Treatment<Row>,
  work: Work,
): Promise<Done> => {
  if ('none' in treatment) return {};
  const { page, last } = await pageOf(name, collection, work);
  const isRetained = (row: Row): boolean => 'retain' in treatment && (treatment.only?.(row) ?? true);
  const done: Done = last === undefined ? {} : { after: last };
  if ('retain' in treatment) {
    const { retain: what } = treatment;
    const { person, kept } = work.row;
    const theirs = (row: Row): boolean =>
      holds(row, work.terms) || ('person' in row && row.person === person);
    const found = page.filter((row) => isRetained(row) && theirs(row)).length;
    done.set = { kept: { ...kept, [what]: (kept[what] ?? 0) + found } };
  }
  if (!('sweep' in treatment)) return done;
  if ('before' in treatment) await treatment.before?.(page, work);
  const changes = changesOf(
    page.filter((row) => !isRetained(row)),
    treatment.sweep,
    work,
  );
  const writes = changes.map(({ write }) => write);
  if (writes.length > 0) await collection.bulkWrite(writes, { session: work.session });
  await queueErased(
    work.rows,
    work.session,
    name,
    changes.map(({ row }) => row),
  );
  return { ...done, counts: { [name]: writes.length } };
};

/** The ones without a tenant of their own in the row are of no person either: see their treatments. */
type SweptName = { [N in keyof Rows]: Rows[N] extends Swept ? N : never }[keyof Rows];

const stepOf = <N extends SweptName>(treatments: Treatments, name: N): Step => ({
  name,
  page: (work) =>
    sweepPage(
      name,
      work.rows[name] as unknown as mongo.Collection<Swept>,
      treatments[name] as Treatment<Swept>,
      work,
    ),
});

export const sweepSteps = (treatments: Treatments): Step[] =>
  Object.keys(treatments)
    .filter((name): name is SweptName => !('none' in treatments[name as keyof Rows]))
    .map((name) => stepOf(treatments, name));
