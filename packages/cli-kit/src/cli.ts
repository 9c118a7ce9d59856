/** What every command works with: the terminal, the global options, the API and ways to print its responses. */

import type { Command } from '@commander-js/extra-typings';
import { type GlobalFlags, type Page, type Service, serviceOf } from './http/api.ts';
import type { Reply } from './http/send.ts';
import type { Io } from './io.ts';
import { t } from './language.ts';

type Awaitable<T> = T | Promise<T>;

export type Cli = Io & {
  /** Filled in while the command line is parsed. */
  flags: GlobalFlags;
  intake: Service;
  notification: Service;
  /** Prints the response unchanged with `--json`, and rendered otherwise. */
  print: <Body>(reply: Awaitable<Reply<Body>>, render: (body: Body) => string) => Promise<void>;
  /** Prints a page of items, and to stderr the cursor of the next page. */
  printPage: <Item>(reply: Awaitable<Reply<Page<Item>>>, render: (items: Item[]) => string) => Promise<void>;
  /** Prints a result that is not an API response. */
  printResult: <Result>(result: Result, render: (result: Result) => string) => void;
  /** Prints a hint to stderr, so that a pipe receives only the result. Silent with `--json`. */
  note: (text: string) => void;
};

/** Adds a feature's commands to the program. */
export type AddCommands = (parent: Command, cli: Cli) => void;

export const cliOf = (io: Io, flags: GlobalFlags): Cli => {
  // Inherits, because copying would evaluate the slow `timeZone` getter.
  const cli: Cli = Object.assign(Object.create(io), { flags });
  const out = (text: string): void => io.out(text === '' || text.endsWith('\n') ? text : `${text}\n`);
  cli.intake = serviceOf(cli, 'intake');
  cli.notification = serviceOf(cli, 'notification');
  cli.print = async (pending, render) => {
    const reply = await pending;
    out(flags.json ? reply.text : render(reply.body));
  };
  cli.printPage = async (pending, render) => {
    const reply = await pending;
    await cli.print(reply, ({ items }) => (items.length === 0 ? t('output.empty') : render(items)));
    const cursor = !flags.json && reply.body.nextCursor;
    if (cursor) cli.note(t('output.nextPage', { cursor }));
  };
  cli.printResult = (result, render) => out(flags.json ? JSON.stringify(result) : render(result));
  cli.note = (text) => {
    if (!flags.json) io.err(`${text}\n`);
  };
  return cli;
};
