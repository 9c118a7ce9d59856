/** Fits the weights to the model-labelled messages in this folder. */
import { readFileSync } from 'node:fs';
import { clausesOf, plainText } from '../clauses.ts';
import { featuresOf, likelihoodOf, scaleOf, type Weights } from '../likelihood.ts';

type Example = { text: string; isOutage: boolean };

export const readExamples = (file: string): Example[] =>
  readFileSync(new URL(file, import.meta.url), 'utf8')
    .trim()
    .split('\n')
    .slice(1)
    .map((line) => {
      const [text = '', outage] = line.split('\t');
      return { text, isOutage: outage === 'true' };
    });

const epochs = 45;
const rate = 2.5;
const decay = 0.995;
/** A prime, so that each epoch visits all examples in a mixed order. */
const stride = 7_919;
const minWeight = 0.4;

export const train = (examples: readonly Example[]): Weights => {
  const rows = examples.map(({ text, isOutage }) => {
    const plain = plainText(text);
    return { features: featuresOf(plain, clausesOf(plain)), target: Number(isOutage) };
  });
  const weights = new Map<string, number>();
  for (let epoch = 0; epoch < epochs; epoch++) {
    for (const at of rows.keys()) {
      const { features = [], target = 0 } = rows[(at * stride) % rows.length] ?? {};
      // Leaving out a changing third of the features keeps a few strong ones from deciding alone.
      const kept = features.filter((_, i) => i === 0 || (i * (at + 1) + (i >> 1) + epoch) % 3 !== 0);
      const step = rate * (1 - epoch / epochs) * scaleOf(kept) * (target - likelihoodOf(kept, weights));
      for (const feature of kept) weights.set(feature, (weights.get(feature) ?? 0) + step);
    }
    for (const [feature, weight] of weights) weights.set(feature, weight * decay);
  }
  const counts = Map.groupBy(
    rows.flatMap(({ features }) => features),
    (feature) => feature,
  );
  const useful = [...weights].filter(
    ([feature, weight]) => Math.abs(weight) >= minWeight && (counts.get(feature)?.length ?? 0) > 1,
  );
  return new Map(useful.map(([feature, weight]) => [feature, Math.round(weight * 100) / 100]));
};
