/** The figures once more, by another way: see `testing/plainly.ts`. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { quarterlyReport } from './report.ts';
import { someFacts } from './testing/facts.ts';
import { plainly } from './testing/plainly.ts';
import { stories } from './testing/stories.ts';
import { ticketFact } from './ticket-fact.ts';

const { period, until } = someFacts();

test('figures of random desks are what a plain count of their events says', async () => {
  await fc.assert(
    fc.property(stories, (tickets) => {
      const facts = someFacts({ tickets: tickets.flatMap((one) => ticketFact(one, until) ?? []) });
      const report = quarterlyReport(facts);
      const said = Object.fromEntries(report.figures.map(({ metric, value }) => [metric, value]));
      expect(said).toMatchObject(plainly(tickets, period));
    }),
    { numRuns: 500 },
  );
});

test('every figure names exactly the tickets it is a count of', async () => {
  await fc.assert(
    fc.property(stories, (tickets) => {
      const facts = someFacts({ tickets: tickets.flatMap((one) => ticketFact(one, until) ?? []) });
      for (const { metric, value, evidence } of quarterlyReport(facts).figures)
        if (metric === 'tickets-opened' || metric === 'tickets-resolved' || metric === 'backlog')
          expect([metric, evidence.length]).toEqual([metric, value]);
    }),
  );
});
