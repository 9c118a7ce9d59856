import type { AddCommands } from '@perennial/cli-kit/cli';
import { targetOf } from '@perennial/cli-kit/http/api';
import { liveEvents, type StreamState } from '@perennial/cli-kit/http/stream';
import { connectionLost, type LiveView } from '@perennial/cli-kit/output/live';
import { openScreen } from '@perennial/cli-kit/output/screen';
import { type Card, cardOf, type LiveTicket, renderBoard, renderLine } from './board.ts';

/** `perennial watch`: a board that redraws itself on a terminal, and one line per change in a pipe. */
export const addBoard: AddCommands = (program, cli) => {
  program
    .command('watch')
    .option('--once')
    .action(async ({ once }) => {
      const { json } = cli.flags;
      const target = targetOf(cli, 'reporting');
      const cards = new Map<string, Card>();
      let state: StreamState = 'live';
      const color = cli.settings.color && cli.screen() !== undefined;
      const board = (screen?: LiveView['screen']) =>
        renderBoard({ cards: cards.values(), now: cli.now(), state, color, screen });
      const screen = !json && !once && cli.screen() ? openScreen(cli) : undefined;
      // The time left changes without any event, and a burst of events needs only one redraw.
      const timer = screen && setInterval(() => screen.draw(board(cli.screen())), 500);
      const onState = (next: StreamState): void => {
        state = next;
        if (!screen) connectionLost(cli)(next);
      };
      try {
        for await (const { event, data } of liveEvents({ ...target, path: '/v1/live', onState })) {
          if (event === 'caught-up' && once) break;
          if (event !== 'ticket') continue;
          const ticket: LiveTicket = JSON.parse(data);
          const card = cardOf(ticket);
          if (card) cards.set(card.no, card);
          else cards.delete(ticket.no);
          if (json) cli.out(`${data}\n`);
          else if (card && !once && !screen) cli.out(`${renderLine(card, cli.now())}\n`);
        }
      } finally {
        clearInterval(timer);
        screen?.close();
      }
      if (once && !json) cli.raw.out(`${board()}\n`);
    });
};
