import type { Command } from 'commander';
import { call, globalFlags, print } from '../../call.ts';
import { path } from '../../http/send.ts';
import type { Io } from '../../io.ts';
import { readerOf } from '../../output/reader.ts';
import { noticeSheet } from './sheet.ts';

/** GET /v1/change-notices/{no} */
export const addNoticeShow = (notice: Command, io: Io): void => {
  const command = notice.command('show').description('one notice').argument('<no>', 'number, e.g. N-1001');
  command.action(async (no: string) => {
    const flags = globalFlags(command);
    const request = { method: 'GET', path: path('v1', 'change-notices', no) } as const;
    const answer = await call(io, flags, 'intake', request);
    print(io, flags, answer, () => noticeSheet(answer.json ?? null, readerOf(io, flags)));
  });
};
