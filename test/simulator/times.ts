/** Steps give times relative to their execution, so that a stored list works on any day. */

const minuteMs = 60_000;
const dayMs = 86_400_000;
const chinaOffsetMs = 8 * 3_600_000;

/** The date in China, `days` from today. */
export const day = (days: number): string =>
  new Date(Date.now() + chinaOffsetMs + days * dayMs).toISOString().slice(0, 10);

export const instant = (minutes: number): string => new Date(Date.now() + minutes * minuteMs).toISOString();

/** The calendar quarter, `quarters` from the present one. */
const quarter = (quarters: number): string => {
  const today = new Date(day(0));
  const index = today.getUTCFullYear() * 4 + Math.floor(today.getUTCMonth() / 3) + quarters;
  return `${Math.floor(index / 4)}-Q${(index % 4) + 1}`;
};

const units = { day, minute: instant, quarter };

export const relative = (unit: keyof typeof units, count: number): string => `<${unit} ${count}>`;

export const resolveTimes = (text: string): string =>
  text.replaceAll(/<(day|minute|quarter) (-?\d+)>/g, (_, unit: keyof typeof units, count: string) =>
    units[unit](Number(count)),
  );
