import { isRealVendor } from '@perennial/domain/platform/vendor/scratch';
import { contextOf, withClient } from '../../core/bulk-client.ts';
import type { StoreContext } from '../../core/context.ts';
import type { MasterKey } from '../master-key/ring.ts';
import { fileAnchors, memoryAnchors } from './anchors.ts';
import { coversAnchor } from './covers-anchor.ts';
import { sealRepository } from './seal-repository.ts';
import { sharedAnchors } from './shared-anchors.ts';

type Options = { anchors: { folder?: string | undefined; uri?: string | undefined }; ring: MasterKey };

/** Tenants with an unacknowledged restore. Nothing is sealed for them, and retiring their key would invalidate the proof. */
export const restoredTenants = async (
  context: StoreContext,
  uri: string,
  { anchors, ring }: Options,
): Promise<string[]> => {
  const folder = anchors.folder === undefined ? memoryAnchors() : fileAnchors(anchors.folder);
  const shared = anchors.uri ? sharedAnchors(anchors.uri, uri, folder) : undefined;
  const seals = sealRepository(context);
  try {
    const lost: string[] = [];
    for (const tenant of (await context.rows.sealKeys.distinct('tenant')).filter(isRealVendor)) {
      const note = await (shared ?? folder).newest(tenant);
      if (note !== undefined && !(await coversAnchor(seals, tenant, await seals.key(tenant, ring), note)))
        lost.push(tenant);
    }
    return lost;
  } finally {
    await shared?.close();
  }
};

export const inspectAnchors = (uri: string, options: Options): Promise<string[]> =>
  withClient(uri, (client) => restoredTenants(contextOf(client), uri, options));
