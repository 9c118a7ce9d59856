/** @throws Error naming the variable where it is set to anything but a whole number above 0 */
export const wholeNumber = (name: string, fallback: number): number => {
  const text = process.env[name];
  const value = Number(text ?? fallback);
  if (!Number.isInteger(value) || value < 1)
    throw new Error(`${name} has to be a whole number above 0, not ${text}`);
  return value;
};

/** False in benchmarks and other scripts that use these fixtures. */
export const underVitest: boolean = process.env.VITEST === 'true';

/** Set by `npm run test:soak`. */
export const soak: boolean = process.env.SOAK === '1';

/** The size of a test: `usual` in `npm test`, `full` in `npm run test:soak`. The seed is the same in both. */
export const sized = <T>(usual: T, full: T): T => (soak ? full : usual);

/** Set to run the journeys with seeded delays. */
export const delaySeed: number | undefined = process.env.DELAY_SEED
  ? wholeNumber('DELAY_SEED', 1)
  : undefined;

/** Makes the processes that this one starts recognisable. Returns the entry that their environment has. */
export const markChildren = (): string => {
  process.env.TEST_WORKER_PID = `${process.pid}`;
  return `TEST_WORKER_PID=${process.pid}`;
};

/** The folder that `useBundledPrograms` was given before this process started. */
export const bundledPrograms: string | undefined = process.env.TEST_PROGRAMS;

export const useBundledPrograms = (folder: string): void => {
  process.env.TEST_PROGRAMS = folder;
};
