/** How every demo speaks and ends. */
const began = performance.now();

/** A line with the seconds since the start. */
export const say = (text: string): void => {
  const seconds = ((performance.now() - began) / 1000).toFixed(1).padStart(6);
  process.stdout.write(`${seconds} s  ${text}\n`);
};

/** Ends the process with what `main` has come to. */
export const runDemo = (main: () => Promise<void>): void => {
  main().then(
    // Said outright: whatever else hooks into the end of the process would end it well.
    () => process.exit(),
    (error: unknown) => {
      process.stderr.write(`${error instanceof Error ? error.message : String(error)}\n`);
      process.exit(1);
    },
  );
};
