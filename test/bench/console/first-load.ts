import { type Result, resultOf } from '@perennial/testkit/bench/statistics';
import type { Part } from '../part.ts';
import type { World } from './world.ts';

/** Bytes of script, as they travel, until somebody who was never here sees the board. */
export const firstLoad: Part<World> = async ({ desk, visits }, _reps, say): Promise<Result[]> => {
  await visits.become('lead');
  const sizes: Promise<number>[] = [];
  const note = (response: Awaited<ReturnType<typeof desk.page.waitForResponse>>): void => {
    if (new URL(response.url()).pathname.endsWith('.js'))
      sizes.push(
        response
          .request()
          .sizes()
          .then(({ responseBodySize }) => responseBodySize),
      );
  };
  desk.page.on('response', note);
  await visits.open('/');
  await desk.page.getByRole('article').first().waitFor();
  desk.page.off('response', note);
  const bytes = (await Promise.all(sizes)).reduce((sum, size) => sum + size, 0);
  say(`first load: ${sizes.length} scripts`);
  return [resultOf('first_load_script_kb', [bytes / 1_000], 'kB', { op: '<=', target: 250 })];
};
