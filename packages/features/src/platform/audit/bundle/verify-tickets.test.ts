/** A year's verifier replays tickets from their audit events. It must agree with the reducer, or honest bundles would fail. */
import { execFileSync } from 'node:child_process';
import { runScenario, someScenario } from '@perennial/definitions/desk/ticket/testing/proof/scenario';
import { promisesOf } from '@perennial/domain/contracts/attainment/promises-of';
import { entriesOf } from '@perennial/store/desk/ticket/audit-entry';
import { sized } from '@perennial/testkit/env';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';

const script = `
import json, sys, types
from verify_year import Replay, Ticket
def findings(one, targets):
    replay = Replay.__new__(Replay)
    replay.year, replay.span, replay.findings = types.SimpleNamespace(is_older=lambda: False), one["span"], []
    replay.check_ticket("T-1", Ticket(one["events"]), targets)
    return replay.findings
print(json.dumps([{"honest": findings(one, one["targets"]), "omitted": sum(" breached " in text for text in findings(one, []))}
                  for one in json.load(sys.stdin)]))`;

const ticketOf = (scenario, i) => {
  const steps = [];
  const game = runScenario(scenario, (played, now) => steps.push({ record: played.record(), now }));
  // Every other ticket straddles the end of the year.
  const to = scenario.openedAt + (i % 2 === 0 ? 400 : 1) * 86_400_000;
  const targets = promisesOf([game.record()], { from: 0, to }, steps.at(-1).now)
    .filter(({ clock }) => clock.kind === 'sla')
    .map(({ clock, outcome, dueAt }) => ({
      clock: clock.name,
      stoppedAt: clock.stoppedAt ?? null,
      outcome,
      dueAt,
    }));
  return { span: { from: 0, until: to }, targets, events: entriesOf(steps[0].record, game.log, {}) };
};

test('random tickets: true records give no finding, and each omitted breach gives one', async () => {
  const scenarios = await fc.sample(someScenario(24), { numRuns: sized(200, 3_000), seed: 20_261_231 });
  const tickets = scenarios.map(ticketOf);
  const cwd = import.meta.dirname;
  const found = execFileSync('python3', ['-Bc', script], {
    cwd,
    input: JSON.stringify(tickets),
    encoding: 'utf8',
  });
  const breaches = tickets.map(
    ({ targets }) => targets.filter(({ outcome }) => outcome === 'breached').length,
  );
  expect(Math.max(...breaches)).toBeGreaterThan(1);
  expect(JSON.parse(found)).toEqual(breaches.map((omitted) => ({ honest: [], omitted })));
});
