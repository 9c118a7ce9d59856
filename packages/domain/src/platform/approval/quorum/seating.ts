/** How many signatures some people can give between them: whoever holds two roles still signs once. */

/**
 * The seats that stay empty however people are seated (a maximum bipartite matching). Where seats compete for a person, the
 * earlier one is filled. `people`: ids of those who may take the seat.
 */
export const leftEmpty = <S extends { people: readonly string[] }>(seats: readonly S[]): S[] => {
  const seatOf = new Map<string, S>();
  const fill = (seat: S, asked: Set<string>): boolean => {
    for (const person of seat.people) {
      if (asked.has(person)) continue;
      asked.add(person);
      const before = seatOf.get(person);
      if (before !== undefined && !fill(before, asked)) continue;
      seatOf.set(person, seat);
      return true;
    }
    return false;
  };
  return seats.filter((seat) => !fill(seat, new Set()));
};
