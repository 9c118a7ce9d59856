import type { Command } from 'commander';
import { call, globalFlags } from '../../call.ts';
import { path } from '../../http/send.ts';
import type { Io } from '../../io.ts';
import { printPage } from '../../output/page.ts';
import { readerOf } from '../../output/reader.ts';
import { noticesTable } from '../change-notice/sheet.ts';

/** POST /v1/changes/{no}/announce */
export const addChangeAnnounce = (change: Command, io: Io): void => {
  const command = change
    .command('announce')
    .description('tell the customer, as long ahead as the contract says; it cannot begin earlier then')
    .argument('<no>', 'number, e.g. C-1001');
  command.action(async (no: string) => {
    const flags = globalFlags(command);
    const request = { method: 'POST', path: path('v1', 'changes', no, 'announce'), json: {} } as const;
    const answer = await call(io, flags, 'intake', request);
    printPage(io, flags, answer, (items) => noticesTable(items, readerOf(io, flags)));
  });
};
