/** An hour of results as text, about 12 bytes each: `offset,verdict,tookMs[,value];`. */

import { hourMs } from '@perennial/domain/contracts/calendar/dates';
import { type Sample, verdicts } from '@perennial/domain/prevention/availability/rules';
import type { ResultsRow } from '@perennial/store/prevention/availability/row';

export const hourOf = (at: number): number => at - (at % hourMs);

export const packSamples = (samples: readonly Sample[]): string =>
  samples
    .map(
      ({ at, verdict, tookMs, value }) =>
        `${[at % hourMs, verdicts.indexOf(verdict), tookMs, ...(value === undefined ? [] : [value])]};`,
    )
    .join('');

export const unpackSamples = ({ hour, samples }: Pick<ResultsRow, 'hour' | 'samples'>): Sample[] =>
  samples
    .split(';')
    .slice(0, -1)
    .map((text) => {
      const [offset = 0, verdict = 0, tookMs = 0, value] = text.split(',').map(Number);
      return {
        at: hour + offset,
        verdict: verdicts[verdict] ?? 'unknown',
        tookMs,
        ...(value !== undefined && { value }),
      };
    });
