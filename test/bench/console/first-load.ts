import { type Result, resultOf } from '@perennial/testkit/bench/statistics';
import type { Part } from '../part.ts';
import type { World } from './world.ts';

/** Kilobytes of script, as they travel, until a first-time visitor sees the home page. */
const scriptKb = async ({ desk, visits }: World, role: 'lead' | 'customer'): Promise<number> => {
  await visits.become(role);
  const session = await desk.page.context().newCDPSession(desk.page);
  await session.send('Network.clearBrowserCache');
  await session.detach();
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
  await (role === 'lead' ? desk.page.getByRole('article') : desk.page.getByText('Waiting for you'))
    .first()
    .waitFor();
  desk.page.off('response', note);
  const bytes = (await Promise.all(sizes)).reduce((sum, size) => sum + size, 0);
  return bytes / 1_000;
};

const budget = { op: '<=', target: 250 } as const;

export const firstLoad: Part<World> = async (world): Promise<Result[]> => [
  resultOf('portal_first_load_script_kb', [await scriptKb(world, 'customer')], 'kB', budget),
  resultOf('first_load_script_kb', [await scriptKb(world, 'lead')], 'kB', budget),
];
