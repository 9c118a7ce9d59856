import type { Command } from 'commander';
import { call, globalFlags } from '../../call.ts';
import type { Io } from '../../io.ts';
import { printPage } from '../../output/page.ts';
import { readerOf } from '../../output/reader.ts';
import { noticesTable } from './sheet.ts';

type Flags = { customer?: string; silent?: boolean; cursor?: string };

/** GET /v1/change-notices */
export const addNoticeList = (notice: Command, io: Io): void => {
  const command = notice
    .command('list')
    .description('notices of changes, newest first')
    .option('--customer <id>', 'those to one customer')
    .option('--silent', 'those nobody has acknowledged')
    .option('--cursor <cursor>', 'next page, as the page before says');
  command.action(async ({ customer, silent, cursor }: Flags) => {
    const flags = globalFlags(command);
    const query = { customer, silent: silent ? 'true' : undefined, cursor };
    const answer = await call(io, flags, 'intake', { method: 'GET', path: '/v1/change-notices', query });
    printPage(io, flags, answer, (items) => noticesTable(items, readerOf(io, flags)));
  });
};
