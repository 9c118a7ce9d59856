/** One collection after the other, a page of rows at a time, in the order of their ids. */
import type { Decide } from '@perennial/domain/platform/erasure/review';
import { holds } from '@perennial/domain/platform/erasure/scrub';
import type { Rows } from '../../core/rows.ts';
import { positionAt } from '../../desk/ticket/position.ts';
import type { Entry } from '../audit/entry.ts';
import { queueErased } from '../search/queue.ts';
import { changedEntry } from './entry.ts';
import { markFiles } from './files.ts';
import { collectionNamed, ownerOf, type Swept } from './record-name.ts';
import { loadReviewList } from './review-list.ts';
import type { Sweep, Treatment } from './sweeps.ts';
import type { Treatments } from './treatments.ts';
import type { Done, Step, Work } from './work.ts';

const pageSize = 200;

export const treatmentOf = (treatments: Treatments, name: string): Treatment<Swept> =>
  treatments[name as keyof Rows] as Treatment<Swept>;

/** The rows that must change, the hashes of the ticked files in them, and the review list. Writes nothing. */
export const planChanges = async (
  name: string,
  page: Swept[],
  { sweep, isBlocked }: Sweep<Swept>,
  work: Work,
) => {
  const list = await loadReviewList(
    work,
    page.map((row) => ownerOf(name, row).record),
  );
  const files: string[] = [];
  const changes = page.flatMap((row) => {
    const owner = ownerOf(name, row);
    const decide: Decide = (candidate) => {
      const ticked = list.decideIn(owner)(candidate);
      if (ticked === 'file') files.push(candidate.value);
      return ticked;
    };
    const swept = sweep(row, { ...work, decide, isOwn: list.isOwn(owner.record), record: owner.record }) as
      | Swept
      | undefined;
    return swept === row
      ? []
      : [{ row, swept, record: owner.record, blocked: isBlocked?.(row, swept) ?? false }];
  });
  return { changes, files, list };
};

const registerEntry = (work: Work, { register, id, customer, rev, row }: Rows['registers']): Entry =>
  changedEntry(work, {
    stream: `${register}/${id}`,
    type: register,
    id,
    customer,
    action: 'register.updated',
    rev,
    record: row,
  });

const sweepRows = async (name: string, page: Swept[], treatment: Sweep<Swept>, work: Work): Promise<Done> => {
  const { rows, session } = work;
  await treatment.before?.(page, work);
  const { changes, files, list } = await planChanges(name, page, treatment, work);
  await list.save();
  await markFiles(work, files);
  const due = changes.filter(({ blocked }) => !blocked);
  const writes = due.map(({ row: { _id }, swept }) =>
    swept ? { replaceOne: { filter: { _id }, replacement: swept } } : { deleteOne: { filter: { _id } } },
  );
  if (writes.length > 0) await collectionNamed(rows, name).bulkWrite(writes, { session });
  await queueErased(
    rows,
    session,
    name,
    due.map(({ row }) => row),
  );
  const tickets = name === 'tickets' ? due.map(({ row }) => row._id) : [];
  // Lists cache a ticket by its position.
  if (tickets.length > 0)
    await rows.tickets.updateMany(
      { _id: { $in: tickets } },
      [{ $set: { position: { $max: [{ $add: ['$position', 1] }, positionAt(work.now)] } } }],
      { session },
    );
  const waiting = changes
    .filter(({ blocked }) => blocked)
    .map(({ row, record }) => ({ collection: name, id: row._id, record }));
  return {
    counts: { [name]: writes.length },
    entries:
      name === 'registers' ? due.map(({ swept }) => registerEntry(work, swept as Rows['registers'])) : [],
    set: {
      ...(waiting.length > 0 && { blocked: [...(work.row.blocked ?? []), ...waiting] }),
      ...(tickets.length > 0 && { openTickets: [...new Set([...(work.row.openTickets ?? []), ...tickets])] }),
    },
  };
};

const sweepPage = async (name: string, treatment: Treatment<Swept>, work: Work): Promise<Done> => {
  const { tenant, person, round, after, kept } = work.row;
  const collection = collectionNamed(work.rows, name);
  const ids = await work.ids.behind(
    { sweep: `${tenant}/${person}/${round}/${name}`, tenant, collection },
    after,
    pageSize,
  );
  if (ids.length === 0) return {};
  const page = await collection.find({ _id: { $in: ids } }, { session: work.session }).toArray();
  const isRetained = (row: Swept): boolean => 'retain' in treatment && (treatment.only?.(row) ?? true);
  const done =
    'sweep' in treatment
      ? await sweepRows(
          name,
          page.filter((row) => !isRetained(row)),
          treatment,
          work,
        )
      : {};
  if ('retain' in treatment) {
    const { retain: what } = treatment;
    const theirs = (row: Swept): boolean =>
      holds(row, work.terms) || ('person' in row && row.person === person);
    const found = page.filter((row) => isRetained(row) && theirs(row)).length;
    done.set = { ...done.set, kept: { ...kept, [what]: (kept[what] ?? 0) + found } };
  }
  return { ...done, ...(ids.length === pageSize && { after: ids.at(-1) }) };
};

export const sweepSteps = (treatments: Treatments): Step[] =>
  Object.keys(treatments)
    .filter((name) => !('none' in treatmentOf(treatments, name)))
    .map((name) => ({
      name,
      page: (work) => sweepPage(name, treatmentOf(treatments, name), work),
      isEmpty: async (rows, tenant) =>
        (await collectionNamed(rows, name).findOne({ tenant }, { projection: { _id: 1 } })) === null,
    }));
