/** `signal` ends the waiting, not what runs at the site. `beat` is called every few seconds while the site works. */
export type Waiting = { signal: AbortSignal; beat?: () => void };

/** A long one comes in pieces. */
export type Program = string | Iterable<string>;

export type ShellAnswer = { exitCode: number; stdout: string; stderr: string };

/**
 * Runs a program with a host's `sh`, keeping at least the last 400,000 characters of output. Rejects with
 * `SiteUnavailable` if the shell is unreachable or killed.
 */
export type Shell = {
  run: (program: Program, waiting: Waiting) => Promise<ShellAnswer>;
  /** For another machine: returns a local port that leads to this port of its loopback interface. */
  forward?: (port: number) => Promise<number>;
  close: () => Promise<void>;
};
