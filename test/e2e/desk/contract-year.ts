/** Every command of contract years and problems. */
import { terminal } from '@perennial/cli/testing/terminal';
import { withPast } from '@perennial/devstack/demo/year/past';
import { expect, test } from 'vitest';
import { sharedStack } from './stack.ts';

const perennial = async (words: string, ...args: string[]): Promise<string> => {
  const { intake, keys } = (await sharedStack()).ready;
  const { code, out, err } = await terminal()(
    ...words.split(' '),
    ...args,
    '--intake',
    intake,
    '--key',
    keys.lead,
  );
  if (code !== 0) throw new Error(err);
  return out;
};

test('a contract year is read on the command line', async () => {
  const { from } = JSON.parse(await perennial('contract show acme-service --json'));
  const id = `acme-service.${from.slice(0, 4)}`;
  const [list, sheet, obligations, evidence] = await Promise.all(
    [
      'list --state all --json',
      `show ${id}`,
      `obligations ${id} --service training`,
      `evidence ${id} --json`,
    ].map((verb) => perennial(`year ${verb}`)),
  );
  expect(JSON.parse(list).totals.overdue).toBe(0);
  expect(sheet).toMatch(/Customization and interfaces +160 h/);
  expect(obligations.match(/Training/g)).toHaveLength(2);
  expect(JSON.parse(evidence).items).toHaveLength(12);
});

test('a problem goes through every step on the command line', async () => {
  const opening =
    'ticket open --json --site acme-suzhou --module finance --impact user --urgency low --requester Wang';
  const { no: ticket } = JSON.parse(
    await perennial(opening, '--title', 'Totals differ', '--description', 'By one fen'),
  );
  const { no } = JSON.parse(await perennial('problem open --json --title Rounding'));
  const step = (words: string, ...args: string[]) =>
    perennial(`problem ${words.replace(/^\S+/, `$& ${no}`)}`, ...args);
  await step(`link --ticket ${ticket}`);
  const [action] = await Promise.all([
    step('action --json --kind preventive --what Review --owner li-wei --due 2099-01-01'),
    step('edit --statement Corrected'),
    step('note --at 2026-01-05T09:00:00+08:00 --text Reproduced'),
    step('cause --category software --summary Floats --why First --why Second --factor process:Unreviewed'),
    step('known-error --title Rounding --symptoms Differs --workaround Recalculate'),
  ]);
  await perennial(`improvement update ${JSON.parse(action).actions[0].no} --state done --reason Deployed`);
  await step('resolve --observe-days 7');
  const [sheet, list] = await Promise.all([
    step('show'),
    perennial('problem list --state resolved'),
    expect(step('close --reason Fine')).rejects.toThrow('has not been checked yet'),
    expect(step('accept')).rejects.toThrow('needs it to be proposed'),
  ]);
  for (const part of [/Why 2 +Second/, /Process +Unreviewed/, /Known error +K-/, /Reproduced/, /Corrected/])
    expect(sheet).toMatch(part);
  expect(list).toContain(no);
  await step('reopen --reason Doubts');
  await step(`unlink --ticket ${ticket} --reason Unrelated`);
  expect(await step('dismiss --reason Unrelated')).toContain('Dismissed');
});

test('demo history cannot be signed for another vendor', async () => {
  const { mongodb: uri } = (await sharedStack()).ready;
  const signing = withPast({ uri, contract: 'acme-service', until: 0 }, ({ sign }) =>
    sign({ tenant: 'real-vendor' }),
  );
  await expect(signing).rejects.toThrow('cannot have demo history');
});
