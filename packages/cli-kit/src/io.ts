import type { Settings } from './env.ts';
import type { AskSecret } from './secrets.ts';

/** Everything a command uses besides the network and the files named on the command line. */
export type Terminal = {
  out: (text: string) => void;
  err: (text: string) => void;
  /** The current window size. Undefined when the output is a file or a pipe. */
  screen: () => { columns: number; rows: number } | undefined;
  /** Prompts for a hidden value, such as a password. Absent if there is no input. */
  secret?: AskSecret;
  /** The same for a value of several lines: from a pipe, it reads all input. */
  secretText?: AskSecret;
  /** Prompts for one visible line. Absent without a terminal. */
  line?: AskSecret;
  /** Returns false if there is no browser. */
  openBrowser?: (url: string) => Promise<boolean>;
  settings: Settings;
  /** Where the search for `.devstack/ready.json` begins. */
  cwd: string;
  /** IANA zone in which times are shown. */
  timeZone: string;
  now: () => number;
  /** Fires on Ctrl-C. */
  signal: AbortSignal;
};

/** What commands get: `out` and `err` remove control characters. `raw` is for the CLI's own colours and cursor movements. */
export type Io = Terminal & { raw: Pick<Terminal, 'out' | 'err'> };
