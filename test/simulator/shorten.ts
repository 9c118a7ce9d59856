/** Removes steps from a list for as long as it shows the same fault. */
import type { Step } from './steps.ts';

type Fails = (steps: readonly Step[]) => Promise<boolean>;

/** Record numbers and markers. */
const namesIn = (text: string): string[] => text.match(/\b([A-Z]+-\d+|MK\d+)\b/g) ?? [];

/** The steps that name what the fault names, and those that created the records which they need. */
export const relatedSteps = (steps: readonly Step[], detail: string): Step[] => {
  const texts = steps.map((step) => JSON.stringify(step));
  const named = new Set(namesIn(detail));
  const isNamed = (text: string): boolean => namesIn(text).some((name) => named.has(name));
  for (const text of texts.filter((one) =>
    namesIn(one).some((name) => name.startsWith('MK') && named.has(name)),
  ))
    for (const name of namesIn(text)) named.add(name);
  const needed = new Set(texts.filter(isNamed).flatMap(namesIn));
  return steps.filter(
    (step, i) => isNamed(texts[i] ?? '') || ('made' in step && needed.has(step.made ?? '')),
  );
};

/** Tries without each half, then without each quarter, down to single steps. `onShorter` gets each list that still fails. */
export const shorten = async (
  steps: readonly Step[],
  fails: Fails,
  onShorter: (steps: readonly Step[]) => void,
): Promise<readonly Step[]> => {
  let kept = steps;
  for (let size = Math.ceil(kept.length / 2); size >= 1; size = size === 1 ? 0 : Math.ceil(size / 2))
    for (let start = 0; start < kept.length && size < kept.length;) {
      const shorter = kept.toSpliced(start, size);
      if (await fails(shorter)) {
        kept = shorter;
        onShorter(kept);
      } else start += size;
    }
  return kept;
};
