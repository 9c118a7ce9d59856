/** Writes a scenario to the store in order of time. Tickets go through the workflow's own reducer. */
import { writeCase } from '@perennial/devstack/demo/history/seed';
import { demoRegisters } from '@perennial/devstack/demo/registers';
import { aClock, aContract, allServices } from '@perennial/domain/contracts/contract/testing/files';
import { drawsOf } from '@perennial/features/quality/training/actions/schedule';

export const registers = demoRegisters('http://intake');
const per = { 1: 'month', 3: 'quarter', 12: 'year' };

const creditsOf = ({ bands, perDay, caps }) => {
  const share = (percentOfPeriodFee) => ({ percentOfPeriodFee, period: 'month' });
  const clauses = bands
    ? [
        {
          id: 'late',
          on: { levels: ['P3'] },
          bands: bands.map(({ minutes, percent }) => ({ over: `${minutes}m`, amount: share(percent) })),
        },
        { id: 'daily', on: { levels: ['P4'] }, perOverrun: { every: 'day', amount: { fixed: perDay } } },
      ]
    : [{ id: 'late', on: {}, amount: share(1) }];
  const limits = caps.map(({ months, amount, percent }) => ({
    [per[months]]: amount,
    ...(percent && { [`${per[months]}Percent`]: percent }),
  }));
  return { clauses, caps: Object.assign({}, ...limits) };
};

const fileOf = ({ timeZone }, contract, { to, fee, rate, targetMinutes }) => {
  const level = { clocks: [aClock({ target: `${targetMinutes}m` })] };
  const row = { critical: 'P1', high: 'P2', normal: 'P3', low: contract.perDay ? 'P4' : 'P3' };
  const clause = (unit, { amount, months }) => ({
    included: true,
    entitlement: { unit, amount, per: per[months] },
    atZero: 'bill',
    rate,
  });
  return aContract({
    id: contract.id,
    from: contract.from,
    to,
    timeZone,
    ...(contract.byCalendar && { periods: 'calendar' }),
    annualFee: { currency: 'CNY', amount: fee },
    ...(contract.sites && { sites: contract.sites }),
    matrix: { site: row, module: row, department: row, user: row },
    levels: {
      P1: level,
      P2: level,
      P3: level,
      ...(contract.perDay && { P4: { clocks: [aClock({ target: 'same-day' })] } }),
    },
    availability: { target: 99.9 },
    services: allServices({
      training: clause('days', contract.training),
      migration: clause('count', contract.migration),
    }),
    credits: creditsOf(contract),
  });
};

const holdSession = (store, scope, { at }) => {
  const session = {
    customer: 'acme',
    course: 'basics',
    title: 'Basics',
    state: 'held',
    openedAt: at - 60 * 86_400_000,
    startsAt: at,
    minutes: 60,
    request: `${at}`,
    attendees: [{ person: 'ma-li', attended: true }],
    closed: { by: 'li-wei', at },
  };
  return store.trainingSessions.create(scope, session, 'held', async (transaction, record) => {
    for (const draw of drawsOf(record)) await store.draws.settle(transaction, draw, true);
  });
};

export const handleTicket = (store, scope, { kind, at, site, isMinor, answeredMinutes }, number) => {
  const of = {
    site,
    module: 'inventory',
    urgent: ['user', isMinor ? 'low' : 'normal'],
    title: kind,
    answered: answeredMinutes,
    solved: isMinor ? 60 : 5,
    ...(kind === 'incident' ? { kind: 'configuration' } : { type: 'request', kind }),
  };
  return writeCase({ store, scope, registers, now: Infinity }, { of, openedAt: at }, number);
};

export const stepsOf = (store, scope, scenario) => [
  ...scenario.contracts.flatMap((contract) =>
    contract.versions.map((version) => ({
      at: version.since,
      run: () =>
        store.contracts.put(scope, fileOf(scenario, contract, version), {
          effectiveFrom: version.since,
          reason: 'agreed',
        }),
    })),
  ),
  ...scenario.events.map((event, i) => ({
    at: event.at,
    run: () =>
      event.kind === 'training'
        ? holdSession(store, scope, event)
        : handleTicket(store, scope, event, 1_001 + i),
  })),
];
