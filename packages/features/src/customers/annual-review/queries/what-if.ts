/** Replays a year's tickets under several scenarios in one pass, a batch at a time. */

import { isDeepStrictEqual } from 'node:util';
import { carriedOver } from '@perennial/domain/contracts/contract/carry-over';
import type { Contract } from '@perennial/domain/contracts/contract/rules';
import type { BreachFact } from '@perennial/domain/contracts/credit/rules';
import { type PausingEvent, pausesInTimeline } from '@perennial/domain/contracts/sla/course/rules';
import { allRounds } from '@perennial/domain/contracts/sla/rounds';
import { bookingSpan } from '@perennial/store/contracts/contract/effective';
import { inForceAt, termsAt } from '@perennial/store/contracts/contract/history';
import { spreadCredits } from '@perennial/store/contracts/credit/spread';
import { promisesOf, ticketBatches } from '@perennial/store/contracts/quarterly-report/facts';
import type { StoreContext } from '@perennial/store/core/context';
import { readAhead } from '@perennial/store/core/read-ahead';
import type { Store } from '../../../store.ts';
import { nextYearOf } from '../rules/renewal.ts';
import { openTally, replayTicket } from '../rules/replay.ts';
import { targetLines, underScenario } from '../rules/scenario.ts';
import type { Replay, Scenario, WhatIf } from '../rules.ts';
import type { ReviewedYear } from './year.ts';

const pausing = {
  '_id': 0,
  'no': 1,
  'seq': 1,
  'event.kind': 1,
  'event.at': 1,
  'event.actor.id': 1,
  'event.data': {
    on: '$event.data.on',
    unagreed: '$event.data.unagreed',
    resolvedAt: '$event.data.resolvedAt',
  },
  'event.changes': { $filter: { input: '$event.changes', cond: { $eq: ['$$this.path', '/state'] } } },
};

const paused = { $in: ['waiting', 'approving', 'verifying'] };
/** The events that begin or end a pause. */
const aroundPauses = {
  $or: [
    { 'event.kind': 'reopened' },
    { 'event.changes': { $elemMatch: { path: '/state', $or: [{ old: paused }, { new: paused }] } } },
  ],
};

const timelinesOf = async ({ rows }: StoreContext, tenant: string, nos: string[]) => {
  const found = await rows.events
    .find({ tenant, 'no': { $in: nos }, ...aroundPauses })
    .project<{ no: string; seq: number; event: PausingEvent }>(pausing)
    .toArray();
  return Map.groupBy(
    found.toSorted((a, b) => a.seq - b.seq),
    ({ no }) => no,
  );
};

const hoursOf = ({ levels, phases = [] }: Contract) =>
  [levels, ...phases.map((phase) => phase.levels)].flatMap((terms) =>
    Object.values(terms).flatMap(({ clocks }) => clocks.map(({ hours }) => hours)),
  );

/** Prices a recorded breach by the version of its credit, and any other by the one in force when it was due. */
export const yearTally = async (
  { rows }: StoreContext,
  { scope: { tenant }, history, contract }: ReviewedYear,
): Promise<ReturnType<typeof openTally>> => {
  const recorded = new Map<string, number>();
  const lateness = new Map<string, { lateMs: number }>();
  const projection = { 'ticket': 1, 'version': 1, 'fact.clock': 1, 'fact.dueAt': 1, 'fact.lateMs': 1 };
  for await (const { ticket, fact, version } of rows.breaches.find(
    { tenant, contract: contract.id },
    { projection },
  )) {
    recorded.set(`${ticket}/${fact.clock}`, version);
    if (fact.lateMs) lateness.set(`${ticket}/${fact.clock}/${fact.dueAt}`, { lateMs: fact.lateMs });
  }
  const versions = await rows.contracts.find({ tenant, id: contract.id }).toArray();
  const versionOf = ({ ticket, clock, dueAt }: BreachFact): number =>
    recorded.get(`${ticket}/${clock}`) ?? (inForceAt(history, dueAt) ?? contract).version;
  return openTally((breaches) =>
    spreadCredits(
      (version) => versions.find((row) => row.version === version)?.contract ?? contract,
      breaches.map((fact) => ({ fact: { ...lateness.get(fact.id), ...fact }, version: versionOf(fact) })),
      [],
    ),
  );
};

/** `batches` yields the year's tickets, and replays each batch on its way. `results` is complete once they have all passed. */
export const openReplay = async (
  context: StoreContext,
  store: Store,
  of: ReviewedYear,
  scenarios: readonly Scenario[],
) => {
  const { scope, history, year, until, tier } = of;
  const { termsOn, isAmendment } = nextYearOf(of.contract, year);
  const contract = termsAt(history, of.contract, isAmendment ? of.period.to : of.period.to - 1);
  const period = bookingSpan(contract, of.period);
  const replays = await Promise.all(
    scenarios.map(async (scenario) => {
      const changed = carriedOver(underScenario(contract, scenario), termsOn, contract);
      // A widened phase also applies to the tickets from before it began.
      const baseline =
        scenario.wholeSystem === undefined ? carriedOver(contract, termsOn, contract) : undefined;
      return {
        terms: {
          contract: baseline && isDeepStrictEqual(changed, baseline) ? baseline : changed,
          baseline,
          tier,
          period,
          until,
        },
        tally: await yearTally(context, of),
      };
    }),
  );
  // Under an unchanged SLA every clock keeps its result, so the tickets' events need not be read.
  const needsPauses = replays.some(({ terms }) => terms.contract !== terms.baseline);
  async function* batches() {
    for await (const batch of readAhead(ticketBatches(context, of))) {
      // History that was imported closed never had an SLA.
      const tickets = batch.filter(({ imported, clocks }) => !(imported && clocks.length === 0));
      const timelines = needsPauses
        ? await timelinesOf(
            context,
            scope.tenant,
            tickets.map(({ no }) => no),
          )
        : undefined;
      const calendars = await store.calendars.lookup(scope.tenant, [
        ...hoursOf(contract),
        ...tickets.flatMap(({ clocks }) => allRounds(clocks).map(({ hours }) => hours)),
      ]);
      for (const ticket of tickets) {
        const pauses = pausesInTimeline(timelines?.get(ticket.no)?.map(({ event }) => event) ?? []);
        for (const { terms, tally } of replays)
          tally.add(replayTicket(ticket, pauses, { ...terms, calendars }));
      }
      yield batch;
    }
  }
  const results = (): WhatIf[] =>
    replays.map(({ terms, tally }) => ({ ...tally.result(), targets: targetLines(terms.contract, tier) }));
  return { batches: batches(), results };
};

export const replayYear = async (
  context: StoreContext,
  store: Store,
  of: ReviewedYear,
  scenario: Scenario,
): Promise<{ actual: Replay; results: WhatIf[] }> => {
  const [replay, actual] = [await openReplay(context, store, of, [scenario]), await yearTally(context, of)];
  for await (const batch of replay.batches) actual.add(await promisesOf(store, of, batch));
  return { actual: actual.result(), results: replay.results() };
};
