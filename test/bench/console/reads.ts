/** Queries of the console as its pages send them, over HTTP. */
import { lastQuarter } from '@perennial/domain/contracts/attainment/period';
import { percentileOf, type Result, resultOf } from '@perennial/testkit/bench/statistics';
import type { Part } from '../part.ts';
import type { World } from './world.ts';

type Asked = Pick<World, 'ready' | 'key'>;

/** Answers the data and how long it took, in ms. */
export const query = async <T>(
  { ready, key }: Asked,
  procedure: string,
  input: object,
): Promise<{ data: T; tookMs: number }> => {
  const began = performance.now();
  const url = `${ready.reporting}/trpc/${procedure}?input=${encodeURIComponent(JSON.stringify(input))}`;
  const response = await fetch(url, { headers: { Authorization: `Bearer ${key}` } });
  const text = await response.text();
  const tookMs = performance.now() - began;
  if (!response.ok) throw new Error(`${procedure} answered ${response.status}: ${text.slice(0, 400)}`);
  const { result }: { result: { data: T } } = JSON.parse(text);
  return { data: result.data, tookMs };
};

const filters = [
  {},
  { state: ['closed'] },
  { customer: 'acme' },
  { level: ['P1'] },
  { module: 'inventory' },
  { customer: 'bohai', state: ['closed'], level: ['P2'] },
  { sla: 'breached' },
  // Of a year there are a hundred, all of one day, and none.
  { customer: 'acme', level: ['P2'] },
  { customer: 'acme', assignee: 'chen-jie' },
];
const pagesEach = 5;

/** The list of tickets, filtered as its page does, and paged on. */
export const listPages: Part<World> = async (world, reps, say): Promise<Result[]> => {
  const runs: number[][] = [];
  for (let rep = 0; rep < reps; rep += 1) {
    const took: number[] = [];
    for (const filter of filters) {
      let cursor: string | undefined;
      for (let page = 0; page < pagesEach; page += 1) {
        const input = { ...filter, limit: 50, ...(cursor === undefined ? {} : { cursor }) };
        const { data, tookMs } = await query<{ nextCursor?: string }>(world, 'tickets.list', input);
        took.push(tookMs);
        cursor = data.nextCursor;
        if (cursor === undefined) break;
      }
    }
    runs.push(took);
    say(`list ${rep + 1}/${reps}: ${took.length} pages, ${Math.round(Math.max(...took))} ms at most`);
  }
  return [percentileOf('list_page_p95_ms', runs, 95, 'ms', { op: '<=', target: 150 })];
};

/** The first page of `GET /v1/tickets`, which has whole tickets. */
export const restListPage: Part<World> = async ({ ready, key }, reps): Promise<Result[]> => {
  const runs: number[][] = Array.from({ length: reps }, () => []);
  for (const took of runs)
    for (let i = 0; i < 40; i += 1) {
      const began = performance.now();
      const response = await fetch(`${ready.intake}/v1/tickets?limit=50`, {
        headers: { Authorization: `Bearer ${key}` },
      });
      const text = await response.text();
      if (!response.ok) throw new Error(`/v1/tickets returned ${response.status}: ${text.slice(0, 400)}`);
      took.push(performance.now() - began);
    }
  return [percentileOf('rest_list_page_p50_ms', runs, 50, 'ms')];
};

const year = 365 * 86_400_000;

export const yearOfAttainment: Part<World> = async (world, reps, say): Promise<Result[]> => {
  const now = Date.now();
  const range = { from: new Date(now - year).toISOString(), to: new Date(now).toISOString() };
  const runs: number[][] = [];
  for (let rep = 0; rep < reps; rep += 1) {
    const { tookMs } = await query(world, 'sla.attainment', range);
    runs.push([tookMs]);
    say(`attainment ${rep + 1}/${reps}: ${Math.round(tookMs)} ms`);
  }
  return [percentileOf('attainment_year_ms', runs, 50, 'ms', { op: '<=', target: 1_000 })];
};

/** Both reports of the quarter that is over, of the customer that wrote nearly all tickets: a quarter of them. */
export const quarterReports: Part<World> = async (world, reps, say): Promise<Result[]> => {
  const of = { contract: 'bohai-service', period: lastQuarter(Date.now(), 'Asia/Shanghai') };
  const results: Result[] = [];
  for (const [id, procedure] of [
    ['sla_report_ms', 'sla.report'],
    ['quarterly_report_ms', 'reports.quarterly'],
  ] as const) {
    const runs: number[] = [];
    for (let rep = 0; rep < reps; rep += 1) runs.push((await query(world, procedure, of)).tookMs);
    say(`${procedure}: ${runs.map(Math.round).join(', ')} ms`);
    results.push(resultOf(id, runs, 'ms'));
  }
  return results;
};
