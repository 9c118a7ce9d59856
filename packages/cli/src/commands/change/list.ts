import type { Command } from 'commander';
import { call, globalFlags } from '../../call.ts';
import type { Io } from '../../io.ts';
import { textAt } from '../../json.ts';
import { renderFitted } from '../../output/fit.ts';
import { printPage } from '../../output/page.ts';
import { headingsOf, readerOf } from '../../output/reader.ts';
import { wholeNumber } from '../read.ts';

type Flags = {
  state?: string;
  kind?: string;
  customer?: string;
  model?: string;
  limit?: number;
  cursor?: string;
};

/** GET /v1/changes */
export const addChangeList = (change: Command, io: Io): void => {
  const command = change
    .command('list')
    .description('the change register, newest first')
    .option('--state <state>', 'open, approving, approved, executing, verifying, closed, ...')
    .option('--kind <kind>', 'upgrade, configuration, interface or data-fix')
    .option('--customer <id>', 'of one customer')
    .option('--model <no>', 'standard changes that repeat this one')
    .option('--limit <n>', 'rows per page', wholeNumber)
    .option('--cursor <cursor>', 'next page, as the page before says');
  command.action(async ({ state, kind, customer, model, limit, cursor }: Flags) => {
    const flags = globalFlags(command);
    const query = { state, kind, customer, model, limit, cursor };
    const answer = await call(io, flags, 'intake', { method: 'GET', path: '/v1/changes', query });
    printPage(io, flags, answer, (items) =>
      renderFitted(
        headingsOf(readerOf(io, flags), ['no', 'kind', 'risk', 'state', 'customer', 'title']),
        items.map((item) =>
          ['no', 'kind', 'risk', 'state', 'customer', 'title'].map((field) => textAt(item, field)),
        ),
      ),
    );
  });
};
