/** What is left of a promise, or by how much it was broken, in open hours. */

import { durationWords, sayDuration } from '../../parts/duration.ts';
import { useWords } from '../../words/lang.tsx';
import { words } from '../../words/words.ts';

const said = words({
  left: [(time: string) => `剩余 ${time}`, (time: string) => `${time} left`],
  over: [(time: string) => `超时 ${time}`, (time: string) => `over by ${time}`],
});

export const useTimeLeft = (): ((clock: {
  remainingMs: number;
  overrunMs?: number | undefined;
}) => string) => {
  const w = useWords(said);
  const time = useWords(durationWords);
  return ({ remainingMs, overrunMs }) =>
    overrunMs === undefined ? w.left(sayDuration(remainingMs, time)) : w.over(sayDuration(overrunMs, time));
};
