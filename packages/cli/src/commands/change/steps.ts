/** Every step of a change, as a sub-command of `perennial change`; a missing one is a compile error. */
import { rollbackResults } from '@perennial/domain/change/rules';
import type { changeStepBodies, PostedChangeStep } from '@perennial/domain/change/schema';
import type { BodyOption } from '../body.ts';
import { checkResult } from '../read.ts';
import { groundOptions } from './ground.ts';

export type ChangeStepOptions<Body> = { help: string; options: readonly BodyOption<Body>[] };
type Body<N extends PostedChangeStep> = (typeof changeStepBodies)[N]['_input'];

const reason = { to: 'reason', flags: '--reason <text>', help: 'why', required: true } as const;

export const changeSteps: { [N in PostedChangeStep]: ChangeStepOptions<Body<N>> } = {
  approve: { help: 'ask for the signatures it needs; they are given with `perennial approve`', options: [] },
  execute: { help: 'you carry it out: neither its author nor a signer', options: [] },
  verify: {
    help: 'record checks of function, data and regression',
    options: [
      {
        to: 'checks',
        flags: '--check <result>',
        help: 'KIND=pass or KIND=fail:note; may be repeated',
        required: true,
        repeat: true,
        read: checkResult,
      },
    ],
  },
  rollback: {
    help: 'it was taken back',
    options: [
      {
        to: 'result',
        flags: '--result <result>',
        help: 'whether everything measured before is as it was',
        choices: rollbackResults,
        required: true,
      },
      reason,
    ],
  },
  close: { help: 'end it once every check has passed', options: [] },
  repeat: {
    help: 'enter it once more as a standard change, which a lead signs alone',
    options: [
      reason,
      { to: 'sites', flags: '--site <id>', help: 'may be repeated; default: all of its sites', repeat: true },
      ...groundOptions,
    ],
  },
  withdraw: { help: 'give it up before it begins', options: [reason] },
  assess: {
    help: 'some time later: whether it did what it was for',
    options: [
      {
        to: 'result',
        flags: '--result <result>',
        help: 'what came of it',
        choices: ['effective', 'not-effective'],
        required: true,
      },
      { to: 'note', flags: '--note <text>', help: 'how that is known', required: true },
    ],
  },
};
