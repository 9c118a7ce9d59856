type Table = { state: string; quarantined: number; verdict?: string | null | undefined };

/** More tables than this are not listed in full. */
export const maxListedTables = 50;

const rankOf = ({ state, verdict, quarantined }: Table): number => {
  if (state === 'parked' || (verdict && verdict !== 'passed')) return 0;
  if (quarantined > 0) return 1;
  return state === 'copying' ? 2 : 3;
};

/** A short list stays as it is. Of a long one, the tables that need attention come first, then those being copied. */
export const notableFirst = <T>(tables: readonly T[], read: (table: T) => Table): readonly T[] =>
  tables.length <= maxListedTables ? tables : tables.toSorted((a, b) => rankOf(read(a)) - rankOf(read(b)));
