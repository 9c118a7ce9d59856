import type { Cli } from '@perennial/cli-kit/cli';
import { truncate } from '@perennial/cli-kit/output/fit';

const barWidth = 24;
const logEveryMs = 5_000;

export type ProgressBar = { show: (share: number, text: string) => void; clear: () => void };

/** Redraws one line of stderr on a terminal. Elsewhere it prints a line every few seconds. A share of 0 means unknown. */
export const progressBar = (cli: Cli): ProgressBar => {
  let loggedAt = cli.now();
  let isDrawn = false;
  return {
    show: (share, text) => {
      const filled = Math.floor(share * barWidth);
      const bar = `[${'#'.repeat(filled)}${'-'.repeat(barWidth - filled)}] ${Math.floor(share * 100)}%  `;
      const line = `${share > 0 ? bar : ''}${text}`;
      const screen = cli.screen();
      if (screen) {
        isDrawn = true;
        cli.raw.err(`\r${truncate(line, screen.columns - 1)}\u001b[K`);
      } else if (cli.now() - loggedAt >= logEveryMs) {
        loggedAt = cli.now();
        cli.note(line);
      }
    },
    clear: () => {
      if (isDrawn) cli.raw.err('\r\u001b[K');
      isDrawn = false;
    },
  };
};
