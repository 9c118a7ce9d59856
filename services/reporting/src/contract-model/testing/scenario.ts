/** Generates contracts and their events from the calendar, and favours the days on which periods change. */
import { sample } from '@perennial/testkit/sample';
import * as fc from 'fast-check';
import { contractAt, dateOf, midnightOf, modelOf, shift } from './model.ts';

const [minute, hour, day] = [60_000, 3_600_000, 86_400_000];
const awkwardStarts = ['2024-02-29', '2026-02-15', '2023-01-31', '2024-01-01', '2023-11-30', '2025-12-31'];
const zones = [
  'Asia/Shanghai',
  'America/Los_Angeles',
  'Pacific/Kiritimati',
  'Asia/Kathmandu',
  'America/Santiago',
];

export const scenarioOf = (index) => {
  const seed = (fc.readConfigureGlobal().seed ?? 0) + index;
  const numbers = sample(fc.nat(), 1_000, seed);
  const below = (bound) => numbers.pop() % bound;
  const pick = (values) => values[below(values.length)];
  const timeZone = zones[index % zones.length];
  const prices = () => ({
    fee: 50_000_000 + below(99_999_999),
    rate: 100_000 + below(999_999),
    targetMinutes: pick([30, 60, 120]),
  });
  const contractOf = (id, from, days) => ({
    id,
    from,
    byCalendar: index % 3 === 2,
    training: { amount: 1 + below(3), months: pick([3, 12]) },
    migration: { amount: 1 + below(2), months: pick([1, 3, 12]) },
    caps: [
      { months: 1, amount: 60_000 + below(90_000) },
      { months: 12, amount: 200_000 + below(300_000) },
    ],
    versions: [{ since: midnightOf(from, timeZone), to: shift(from, days - 1), ...prices() }],
  });

  const from = awkwardStarts[index] ?? shift('2022-01-01', below(1_461));
  const days = pick([365, 366, 550, 730, 1_096]);
  const main = contractOf('main', from, days);
  const [{ since: start, to }] = main.versions;
  const amendedAt = start + (20 + below(days - 120)) * day + below(24) * hour + 7 * minute;
  const endsEarly = index % 4 === 1;
  if (index % 5 !== 3)
    main.versions.push({
      since: amendedAt,
      to: endsEarly ? shift(dateOf(amendedAt, timeZone), 5 + below(60)) : to,
      ...prices(),
    });
  const contracts = [main, ...(index % 2 === 0 ? [contractOf('next', shift(to, 1 - below(90)), 365)] : [])];

  // The other contracts have none of the optional clauses.
  if (index % 3 !== 0)
    Object.assign(main, {
      perDay: 10_000 + below(20_000),
      bands: [
        { minutes: 60, percent: 2 },
        { minutes: 15, percent: 1 },
      ],
      caps: [
        { months: 1, amount: 200_000 + below(200_000), percent: 3 },
        { months: 12, amount: 1_500_000, percent: 1 },
      ],
    });
  if (index % 4 === 2) contracts[1].sites = ['acme-suzhou'];

  const scenario = { timeZone, contracts, events: [] };
  const boundaries = contracts.flatMap((contract) => {
    const { quarters, calendarQuarters, term } = modelOf(scenario, contract);
    return [...quarters, ...calendarQuarters, term, term].map((period) =>
      midnightOf(shift(period.to, 1), timeZone),
    );
  });
  // Events are hours apart, so that they draw on allowances in the order in which they were opened.
  const offsets = [-50 * hour, -20 * hour, -10 * minute, 3 * hour, 9 * day, 40 * day];
  const times = [...new Set(Array.from({ length: 40 }, () => pick(boundaries) + pick(offsets)))];
  const events = times
    .toSorted((a, b) => a - b)
    .map((at) => {
      const kind = pick(['incident', 'migration', 'training']);
      const isMinor = kind === 'incident' && below(3) > 0;
      return {
        kind,
        isMinor,
        site: kind === 'training' ? undefined : pick(['acme-shanghai', 'acme-suzhou']),
        at,
        answeredMinutes: pick(isMinor ? [15, 150, 1_500, 3_100] : [15, 45, 90, 150]),
        doneAt: kind === 'training' ? at : at + 35 * hour,
      };
    })
    .filter((event) => contractAt(scenario, event));
  return { ...scenario, events };
};
