/** The recipe for Docker Compose on real containers, here and over SSH: there, and back where something is wrong. */
import { dockerMissing, dockerTitle } from '@perennial/connectors/testing/docker';
import { sshdMissing, sshdTitle, startSshd, type TestSshd } from '@perennial/connectors/testing/sshd';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { inContainers, overSsh } from './testing/containers/hosting.ts';
import { buildImage } from './testing/containers/image.ts';
import { inService, stateOf } from './testing/look.ts';
import { walk } from './testing/walk.ts';
import { startWorld } from './testing/world.ts';

const timeout = 600_000;
type World = Awaited<ReturnType<typeof startWorld>>;

describe(dockerTitle('sites in containers'), { skip: dockerMissing, concurrent: true }, () => {
  let sshd: TestSshd | undefined;
  let here: World;
  let there: World | undefined;
  beforeAll(async () => {
    if (!sshdMissing) sshd = await startSshd();
    [here, there] = await Promise.all([
      startWorld(inContainers),
      sshd && startWorld(overSsh(sshd)),
      buildImage('1.0.0'),
      buildImage('1.1.0'),
    ]);
  }, timeout);
  afterAll(async () => {
    await Promise.all([here?.close(), there?.close()]);
    await sshd?.stop();
  }, timeout);

  test('the container makes room for one of the new image', { timeout }, async () => {
    const site = await here.open();
    expect(await inService(site)).toBe('1.0.0');
    expect(await walk(site)).toMatchObject({ outcome: 'done' });
    expect(await inService(site)).toBe('1.1.0');
  });

  const losesLot = async (world: World | undefined): Promise<void> => {
    if (!world) throw new Error('the sites are not there');
    const site = await world.open(['lost-lot']);
    const before = await stateOf(site);
    expect(await walk(site)).toMatchObject({ outcome: 'rolled-back', gate: 'stock' });
    expect(await stateOf(site)).toEqual(before);
    expect(await inService(site)).toBe('1.0.0');
  };
  const back = 'a lot that is lost on the way brings the old image back, with all data as before';
  test(back, { timeout }, () => losesLot(here));
  test(sshdTitle(`over SSH, too: ${back}`), { timeout, skip: sshdMissing }, () => losesLot(there));
});
