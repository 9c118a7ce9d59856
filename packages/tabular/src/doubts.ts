/** The message for the cells of one doubt. */
import { type Message, msg } from '@perennial/messages/message';
import { someOf } from './grid.ts';
import type { Doubt } from './read-cell.ts';
import type { Cell } from './workbook/cell.ts';

/** `place` is such as `D7`. */
export type DoubtfulCell = { place: string; line: number; cell: string | Cell | undefined };

export const doubtMessage = (
  doubt: Exclude<Doubt, 'error'> | 'struck',
  all: readonly DoubtfulCell[],
): Message => {
  const first = all[0]?.cell;
  const { format = '', unreadFont: font = '' } = typeof first === 'object' ? first : {};
  const cells = someOf(all.map(({ place }) => place));
  if (doubt === 'font') return msg('table.doubt.font', { cells, font });
  return doubt === 'scale' || doubt === 'currency'
    ? msg(`table.doubt.${doubt}`, { cells, format })
    : msg(`table.doubt.${doubt}`, { cells });
};
