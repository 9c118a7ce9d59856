import type { Command } from 'commander';
import { call } from '../../call.ts';
import { CliFailure, exitCode } from '../../failure.ts';
import { path } from '../../http/send.ts';
import type { Io } from '../../io.ts';
import { at, type Json, listAt, textAt } from '../../json.ts';
import { langOf } from '../../output/page.ts';
import { upgradeWarningSheet } from '../../output/upgrade-warnings.ts';
import { addApprove } from './approve.ts';

const examples = { upgrade: 'U-1001', migration: 'M-1001' };

/** `perennial approve`, for who knows the run and not the number of its approval. */
export const addApproveRun =
  (kind: keyof typeof examples) =>
  (parent: Command, io: Io): void =>
    addApprove(parent, io, {
      argument: `e.g. ${examples[kind]}`,
      find: async (flags, no) => {
        const get = (of: string, query = {}) =>
          call(io, flags, 'intake', { method: 'GET', path: of, query }).then(({ json }) => json);
        const run = await get(path('v1', `${kind}s`, no));
        // Before the statement: whoever signs has read them.
        for (const text of upgradeWarningSheet(at(run, 'warnings'), langOf(io, flags))) io.err(`${text}\n\n`);
        const mine = await get('/v1/approvals', { waitingFor: 'me', subject: `${kind}/${no}` });
        const isPending = (one: Json): boolean => textAt(one, 'state') === 'pending';
        const waiting = listAt(mine, 'items');
        // Where none waits for this person, intake says why. A review can wait until the rest is signed.
        const [first] = [
          ...waiting.filter(isPending),
          ...waiting,
          ...listAt(run, 'approvals').filter(isPending),
        ];
        if (first === undefined) throw new CliFailure(exitCode.other, [`${no} waits for no signature`]);
        return textAt(first, 'no');
      },
    });
