/** Capacity forecasts on generated series whose future is known. */
import { measureForecast } from '@perennial/features/prevention/capacity/rules/testing/measure';
import { resultOf } from '@perennial/testkit/bench/statistics';
import type { Part } from '../part.ts';

export const forecasts: Part<unknown> = async (_, reps) => {
  const runs = Array.from({ length: reps }, (_, rep) => measureForecast(7_000 + rep, 450));
  const percent = (name: 'coverage' | 'falseAlarms' | 'medianWidth'): number[] =>
    runs.map((run) => 100 * run[name]);
  return [
    resultOf('forecast_coverage', percent('coverage'), '%', { op: '>=', target: 80 }),
    resultOf('forecast_false_alarms', percent('falseAlarms'), '%', { op: '<=', target: 5 }),
    resultOf('forecast_range_width', percent('medianWidth'), '%'),
  ];
};
