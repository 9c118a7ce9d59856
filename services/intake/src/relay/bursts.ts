/** Concurrent openings commit together, so on a slow machine a burst has gaps, which must not end it. */
const windowMs = 500;
const minOpenings = 6;

export type Bursts = { add: (tenant: string) => void; tenants: () => string[] };

/** Tracks which tenants are opening tickets in this process faster than people do. */
export const trackBursts = (now: () => number): Bursts => {
  let recent: { tenant: string; at: number }[] = [];
  return {
    add: (tenant) => void recent.push({ tenant, at: now() }),
    tenants: () => {
      recent = recent.filter(({ at }) => at > now() - windowMs);
      return [...Map.groupBy(recent, ({ tenant }) => tenant)]
        .filter(([, openings]) => openings.length >= minOpenings)
        .map(([tenant]) => tenant);
    },
  };
};
