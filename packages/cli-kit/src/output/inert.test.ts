import { apiDouble } from '@perennial/cli/testing/api-double';
import { aMigration, anUpgrade } from '@perennial/cli/testing/runs';
import { terminal } from '@perennial/cli/testing/terminal';
import { aTicket } from '@perennial/cli/testing/ticket';
import { awkwardTexts, controlsIn, squeezed } from '@perennial/testkit/awkward-text';
import { afterAll, expect, test } from 'vitest';

const api = await apiDouble();
afterAll(() => api.close());
const perennial = (...argv: string[]) => terminal()(...argv, '--intake', api.url, '--key', 'pk_test');

const recordOf = (title: string) => ({ ...aTicket(), ...aMigration(), ...anUpgrade(), title, atWork: [] });

test.each(awkwardTexts)('$name: a title is shown as text, on one line', async ({ text, shown }) => {
  api.reply({ body: { ...recordOf(text), items: [recordOf(text)] } });
  for (const command of ['ticket show X-1', 'ticket list', 'migrate show X-1', 'upgrade show X-1']) {
    const { code, out, err } = await perennial(...command.split(' '));
    expect([command, code, err, controlsIn(out)]).toEqual([command, 0, '', []]);
    expect(out.split('\n').map(squeezed), command).toContainEqual(expect.stringContaining(shown));
  }
});

test.each(awkwardTexts)('$name: an error message is shown as text', async ({ text, shown }) => {
  api.reply({ status: 409, body: { title: 'Conflict', detail: text } });
  const { err } = await perennial('ticket', 'show', 'X-1');
  expect(controlsIn(err)).toEqual([]);
  expect(squeezed(err)).toContain(shown);
});

test.each(awkwardTexts)('$name: --json keeps the exact value', async ({ text }) => {
  api.reply({ body: recordOf(text) });
  const { out } = await perennial('ticket', 'show', 'X-1', '--json');
  expect(controlsIn(out)).toEqual([]);
  expect(JSON.parse(out)).toEqual(recordOf(text));
});
