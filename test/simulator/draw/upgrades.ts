/** What people enter for releases, and for upgrades that they carry out by hand. */
import { readFileSync } from 'node:fs';
import { parse } from 'yaml';
import { isObject, type JsonObject, textAt } from '../json.ts';
import { type Filler, offered } from './scene.ts';

/** As `perennial upgrade example --manual` prints it. */
const example = parse(
  readFileSync(new URL('../../../packages/cli/examples/upgrade-manual.yaml', import.meta.url), 'utf8'),
) as JsonObject;

const plan: Filler = async (scene) => {
  const { dice } = scene;
  const [release] = await offered(scene, '/v1/releases?state=released');
  const { select: _, invariants: __, ...rest } = example;
  return (
    release && {
      ...rest,
      name: `erp-${release.version}`,
      release: { product: 'erp', version: release.version ?? '' },
      reason: dice.text(),
      impact: dice.text(),
      select: { sites: ['kh-2-a'] },
      rehearsal: { site: 'kh-2-test' },
      waves: [{ name: '全部', take: { rest: true } }],
    }
  );
};

/** The version that the site shows: the new one only after the installation, until it is undone. */
const shownVersion: Filler = ({ record }) => {
  const task = isObject(record.task) ? record.task : {};
  if (task.kind === 'copy') return 'D:\\备份';
  if (task.kind !== 'version') return undefined;
  return textAt(record, record.direction === 'upgrade' && task.stage !== 'pre-flight' ? 'to' : 'from');
};

const finding: Filler = ({ dice, record }) =>
  textAt(dice.pick(Array.isArray(record.blockers) ? record.blockers : []), 'finding');

export const upgradeFields: Record<string, Filler> = {
  // A site takes one upgrade at a time.
  'upgrades plan': async (scene) =>
    (await offered(scene, '/v1/upgrades?open=true')).length === 0 || scene.dice.chance(5)
      ? plan(scene)
      : undefined,
  'check plan': plan,
  'replan plan': plan,
  'upgrades ticket': () => undefined,
  'change': () => undefined,
  'file': () => undefined,
  'wave': () => undefined,
  'finding': finding,
  'submit result': ({ dice }) => (dice.chance(94) ? 'passed' : 'failed'),
  'submit value': shownVersion,
};

export const newRelease: Filler = async (scene) => ({
  product: 'erp',
  version: `9.${(await offered(scene, '/v1/releases')).length}`,
  kind: 'feature',
  state: 'released',
  from: '*',
  title: { zh: scene.dice.text() },
  notes: { zh: scene.dice.text() },
});
