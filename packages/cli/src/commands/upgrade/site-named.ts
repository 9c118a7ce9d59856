import type { Cli } from '@perennial/cli-kit/cli';
import type { SiteUpgrade } from '@perennial/client/client';
import { findNamed } from './setup/ask.ts';

/** The ID of the upgrade's site of that name. An unknown name is returned as it is, for the API to refuse. */
export const siteNamed = async (cli: Cli, no: string, name: string): Promise<string> => {
  const sites: SiteUpgrade[] = [];
  let cursor: string | undefined;
  do {
    const { body } = await cli.intake.get('/v1/upgrades/{no}/sites', { no, query: { cursor } });
    sites.push(...body.items);
    cursor = body.nextCursor;
  } while (cursor);
  return (
    findNamed(
      sites.map(({ site: id, siteName = id }) => ({ id, name: siteName })),
      name,
    )?.id ?? name
  );
};
