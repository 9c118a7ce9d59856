/** Exit codes of `perennial`; scripts rely on them. */
export const exitCode = {
  ok: 0,
  other: 1,
  usage: 2,
  auth: 3,
  notFound: 4,
  conflict: 5,
  unavailable: 6,
  limit: 7,
} as const;

export type ExitCode = (typeof exitCode)[keyof typeof exitCode];

/** Ends the command. `lines` go to stderr. `json`, usually the API's response, goes to stdout with `--json`. */
export class CliFailure extends Error {
  readonly code: ExitCode;
  readonly lines: string[];
  readonly json: string | undefined;

  constructor(code: ExitCode, lines: string[], json?: string, cause?: unknown) {
    super(lines.join('\n'), { cause });
    this.name = 'CliFailure';
    this.code = code;
    this.lines = lines;
    this.json = json;
  }
}

export const usage = (...lines: string[]): CliFailure => new CliFailure(exitCode.usage, lines);

export const failure = (...lines: string[]): CliFailure => new CliFailure(exitCode.other, lines);

/** The message of the innermost cause. `fetch` itself only says "fetch failed". */
export const causeOf = (error: unknown): string => {
  if (!(error instanceof Error)) return String(error);
  const inner = error.cause ?? (error instanceof AggregateError ? error.errors[0] : undefined);
  return inner === undefined ? error.message : causeOf(inner);
};

/** For `.catch()`: turns a 404 into undefined. */
export const unlessNotFound = (error: unknown): undefined => {
  if (!(error instanceof CliFailure) || error.code !== exitCode.notFound) throw error;
};
