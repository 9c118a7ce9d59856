import type { Io } from '../io.ts';

const enter = '\u001b[?1049h\u001b[?25l';
const leave = '\u001b[?25h\u001b[?1049l';
const home = '\u001b[H';
const clearLine = '\u001b[K';
const clearBelow = '\u001b[J';

/** Redraws the terminal's alternate screen. `draw` lets colours through, so its caller must clean users' text. */
export const openScreen = (io: Io) => {
  io.raw.out(enter);
  return {
    draw: (text: string) =>
      io.raw.out(`${home}${text.split('\n').join(`${clearLine}\r\n`)}${clearLine}${clearBelow}`),
    close: () => io.raw.out(leave),
  };
};
