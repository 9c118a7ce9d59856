import { readFileSync } from 'node:fs';
import { phases } from '@perennial/domain/delivery/migration/plan/rules';
import { migrationCommands } from '@perennial/domain/delivery/migration/run/commands/rules';
import { outcomes } from '@perennial/domain/delivery/migration/run/rules';
import { upgradeCommands } from '@perennial/domain/delivery/upgrade/run/commands/rules';
import { upgradePhases } from '@perennial/domain/delivery/upgrade/run/phases/rules';
import { upgradeOutcomes } from '@perennial/domain/delivery/upgrade/run/rules';
import { siteOutcomes, siteStages } from '@perennial/domain/delivery/upgrade/site/rules';
import { legalFrom, ticketStates } from '@perennial/domain/desk/ticket/rules';
import { expect, test } from 'vitest';

const readme = readFileSync(new URL('../../README.md', import.meta.url), 'utf8');

const section = (heading: string, text = readme) =>
  text.split(/^#+ /m).find((part) => part.startsWith(`${heading}\n`)) ?? '';

/** Mermaid allows no hyphen in a state's id, so the diagrams use underscores. */
const arrowsIn = (text: string) =>
  [...text.matchAll(/^ +(\S+) --> ([^\s:]+)(?:: (.*))?$/gm)].map(([, from = '', to = '', label = '']) => ({
    from: from.replaceAll('_', '-'),
    to: to.replaceAll('_', '-'),
    label,
  }));

const statesIn = (text: string) =>
  new Set(arrowsIn(text).flatMap(({ from, to }) => [from, to])).difference(new Set(['[*]']));

test.each([
  ['Ticket', ticketStates],
  ['Migration', [...phases, ...outcomes]],
  ['Upgrade', [...upgradePhases, ...upgradeOutcomes]],
  ['One site', [...siteStages, 'rollback', ...siteOutcomes]],
])('the diagram "%s" has the states of the code', (heading, states) => {
  expect(statesIn(section(heading))).toEqual(new Set(states));
});

test('a state that is missing from a diagram is noticed', () => {
  const withoutWaiting = readme.replace(/^.*(--> waiting|waiting -->).*\n/gm, '');
  expect(new Set(ticketStates).difference(statesIn(section('Ticket', withoutWaiting)))).toEqual(
    new Set(['waiting']),
  );
});

test("each command in the ticket's diagram is allowed in the state that its arrow leaves", () => {
  const commands = arrowsIn(section('Ticket')).filter(({ label }) => label in legalFrom);
  expect(commands.length).toBeGreaterThan(10);
  expect(commands.filter(({ from, label }) => !legalFrom[label].includes(from))).toEqual([]);
});

test.each([
  ['Migration', migrationCommands],
  ['Upgrade', upgradeCommands],
])('the section "%s" lists the updates of the code', (heading, commands) => {
  const [, row = ''] = /^\| Updates +\|([^.|]*)/m.exec(section(heading)) ?? [];
  expect([...row.matchAll(/`(.+?)`/g)].map(([, name]) => name)).toEqual(commands);
});
