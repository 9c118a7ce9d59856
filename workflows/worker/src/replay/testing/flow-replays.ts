/** Recorded runs of a flow against the workflow code of now; see the replays of tickets for what to do when one fails. */
import { expect, test } from 'vitest';
import { type RecordedHistory, readHistories } from './history-file.ts';
import { setUpReplays } from './replayer.ts';

export type RecordedPath = {
  name: string;
  /** Events its history hands to the store in this order, others may lie between. */
  shows?: readonly string[];
  /** Workflows under it whose histories are kept as well, as `{path}.{part}`. */
  parts: readonly string[];
};

type Suite = {
  folder: string;
  paths: readonly RecordedPath[];
  /** The activity that hands events to the store. */
  project?: string;
  /** Histories that are tampered with to see the gate fail. */
  tampered: readonly string[];
};

/** Declares the tests, and answers the runs that were recorded for a name, the first one first. */
export const testReplays = ({ folder, paths, project, tampered }: Suite) => {
  const histories = readHistories(folder);
  const replay = setUpReplays('run/replayed');

  /** `closed.1`, `closed.2`; how many runs a chain takes is its own affair. */
  const runsOf = (name: string): RecordedHistory[] =>
    [...histories].filter(([file]) => file.replace(/\.\d+$/, '') === name).map(([, history]) => history);

  /** Kinds of the events that were handed to the store, each once, in their order. */
  const kindsIn = (runs: RecordedHistory[]): string[] => {
    const seen = new Map<number, string>();
    for (const { activityTaskScheduledEventAttributes: scheduled = {} } of runs.flatMap((r) => r.events)) {
      const text = JSON.stringify(scheduled);
      if (!text.includes(`"${project}"`)) continue;
      const data = /"data":"([A-Za-z0-9+/=]{40,})"/.exec(text)?.[1] ?? '';
      const told: { events: { seq: number; kind: string }[] } = JSON.parse(
        Buffer.from(data, 'base64').toString(),
      );
      for (const { seq, kind } of told.events) seen.set(seq, kind);
    }
    return [...seen].sort(([a], [b]) => a - b).map(([, kind]) => kind);
  };

  test('every path has its files, and no file is left over', () => {
    const names = paths.flatMap(({ name, parts }) => [name, ...parts.map((part) => `${name}.${part}`)]);
    const files = new Set([...histories.keys()].map((file) => file.replace(/\.\d+$/, '')));
    expect([...files].sort()).toEqual(names.sort());
  });

  test.each([...histories])('%s replays', async (_, history) => {
    await expect(replay(history)).resolves.toBeUndefined();
  });

  test.each(paths.filter(({ shows }) => shows))('$name shows what it was recorded for', ({ name, shows }) => {
    const kinds = kindsIn(runsOf(name));
    const wanted = new Set<string>(shows);
    const first = kinds.filter((kind, i) => wanted.has(kind) && kinds.indexOf(kind) === i);
    expect(first).toEqual(shows);
  });

  test.each(tampered)('the gate can fail: %s with its first step of another type', async (name) => {
    const history = structuredClone(histories.get(name));
    if (!history) throw new Error(`there is no history ${name}`);
    const steps = history.events.flatMap((event) => [
      ...(event.activityTaskScheduledEventAttributes
        ? [{ of: event.activityTaskScheduledEventAttributes, type: 'activityType' }]
        : []),
      ...(event.startChildWorkflowExecutionInitiatedEventAttributes
        ? [{ of: event.startChildWorkflowExecutionInitiatedEventAttributes, type: 'workflowType' }]
        : []),
    ]);
    const [first] = steps;
    if (!first) throw new Error(`${name} has no step`);
    Object.assign(first.of, { [first.type]: { name: 'other' } });
    await expect(replay(history)).rejects.toMatchObject({ name: 'DeterminismViolationError' });
  });
  return runsOf;
};
