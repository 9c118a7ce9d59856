/** `perennial upgrade new`: the release, its drafted plan and the start, in one command. */
import { randomUUID } from 'node:crypto';
import type { Cli } from '@perennial/cli-kit/cli';
import { usage } from '@perennial/cli-kit/failure';
import { adviceOf } from '@perennial/cli-kit/files/plan';
import { writeOut } from '@perennial/cli-kit/files/write';
import { labelled, paragraphs, section } from '@perennial/cli-kit/output/format';
import { scheduleSheet, upgradeSheet } from '../render.ts';
import { readSetup, requireNamed, u } from './ask.ts';
import { publishRelease, type ReleaseOptions } from './release.ts';

const isConfirmed = async (cli: Cli): Promise<boolean> =>
  !cli.line || /^(y|yes|是|好)?$/i.test((await cli.line(u('confirm'))).trim());

export const newUpgrade = async (
  cli: Cli,
  options: ReleaseOptions & { sites?: string[]; out?: string },
): Promise<void> => {
  const { intake } = cli;
  const setup = await readSetup(cli);
  const nameOf = (site: string): string => setup.sites.find((one) => one.id === site)?.name ?? site;
  const sites = options.sites?.map((name) => requireNamed(setup.sites, name).id).join(',');
  const id = await publishRelease(cli, options, setup);
  const {
    text: plan,
    basedOn,
    leftOut,
  } = (await intake.get('/v1/releases/{id}/upgrade-draft', { id, query: { sites } })).body;
  if (basedOn) cli.note(u('basedOn', { no: basedOn }));
  // Also with `--json`, where nothing else would name these sites.
  if (leftOut.length > 0)
    cli.err(
      `${section(
        u('leftOut'),
        leftOut.map(({ site, why }) => labelled(nameOf(site), why)),
      )}\n`,
    );
  if (options.out) return writeOut(cli, options.out, plan);

  const check = (await intake.post('/v1/upgrades/check', { body: { plan } })).body;
  const errors = check.findings.filter(({ level }) => level === 'error');
  if (errors.length > 0) throw usage(...errors.map(adviceOf), u('notStarted'));
  const waves = check.waves.map((wave) => ({ ...wave, sites: wave.sites.map(nameOf) }));
  cli.note(paragraphs(scheduleSheet({ ...check, waves }), ...check.findings.map(adviceOf)));
  if (!(await isConfirmed(cli))) return cli.note(u('notStarted'));

  const { idempotencyKey = randomUUID() } = cli.flags;
  const { no } = (await intake.post('/v1/upgrades', { body: { plan }, idempotencyKey })).body;
  await cli.print(intake.post('/v1/upgrades/{no}/start', { no, body: {}, idempotencyKey }), upgradeSheet);
  cli.note(u('started', { no }));
};
