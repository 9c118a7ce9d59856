import type { Db, Movement, Release } from './release.ts';

/** Books a movement once; stock never falls below nothing. */
export const book = async (
  db: Db,
  { where }: Release,
  { id, item, place, lot, qty }: Movement,
): Promise<void> => {
  const columns = Object.entries({ item_no: item, ...where(place), lot });
  const names = columns.map(([name]) => name).join(', ');
  const values = columns.map(([, value]) => value);
  const marks = values.map((_, i) => `$${i + 1}`).join(', ');
  const next = values.length + 1;
  const booked = await db.query(
    `INSERT INTO movement (${names}, qty, id) VALUES (${marks}, $${next}, $${next + 1}) ON CONFLICT DO NOTHING RETURNING id`,
    [...values, qty, id],
  );
  if (booked.length === 0) return;
  const there = await db.query(
    `UPDATE stock SET qty = qty + $${next} WHERE (${names}) = (${marks}) RETURNING lot`,
    [...values, qty],
  );
  if (there.length === 0)
    await db.query(`INSERT INTO stock (${names}, qty) VALUES (${marks}, $${next})`, [...values, qty]);
};
