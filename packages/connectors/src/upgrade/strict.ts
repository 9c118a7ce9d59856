import { quote } from '@perennial/domain/delivery/site-data/scripts/bash';
import type { UpgradeTarget } from './ports.ts';

/** Bash has `inherit_errexit` from 4.4 on. It shares the script's first line, so that errors name the right line. */
const strict = (script: string): string =>
  `exec bash -e -o pipefail -c ${quote(`shopt -s inherit_errexit 2>/dev/null || :; ${script}`)}`;

/** From plan version 2 on, a command that fails in the middle of a script or pipe fails the script. */
export const withShellOf = ({ version = 1 }: { version?: number }, target: UpgradeTarget): UpgradeTarget =>
  version === 1
    ? target
    : {
        ...target,
        execute: ({ step, ...order }, waiting) => {
          const { run, check, undo } = step;
          const scripts = { run: strict(run), check: check && strict(check), undo: undo && strict(undo) };
          return target.execute({ ...order, step: { ...step, ...scripts } }, waiting);
        },
        ask: (question, waiting) => target.ask({ ...question, script: strict(question.script) }, waiting),
      };
