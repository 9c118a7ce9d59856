import type { Logger } from '@perennial/service-kit/logger';
import { poll } from '@perennial/service-kit/poll';
import { exitWith } from '@perennial/service-kit/start-checks';
import { type Anchors, fileAnchors } from '@perennial/store/platform/audit/anchors';
import {
  type Mirror,
  type SharedAnchors,
  sharedAnchors,
} from '@perennial/store/platform/audit/shared-anchors';

type Settings = {
  MONGODB_URI: string;
  AUDIT_ANCHORS?: string | undefined;
  AUDIT_ANCHORS_URI?: string | undefined;
};

export type OpenAnchors = { anchors: Anchors | undefined; mirror?: Mirror; close: () => Promise<void> };

/** The audit anchors of a service. It starts while their database is down, but exits if that is the store's own. */
export const openAnchors = async (
  { MONGODB_URI, AUDIT_ANCHORS, AUDIT_ANCHORS_URI }: Settings,
  logger: Logger,
): Promise<OpenAnchors> => {
  const folder = AUDIT_ANCHORS === undefined ? undefined : fileAnchors(AUDIT_ANCHORS);
  if (AUDIT_ANCHORS_URI === undefined) return { anchors: folder, close: async () => {} };
  let shared: SharedAnchors;
  try {
    shared = sharedAnchors(AUDIT_ANCHORS_URI, MONGODB_URI, folder);
  } catch (e) {
    return exitWith(e);
  }
  const onError = (err: unknown): void =>
    logger.warn({ err }, 'failed to synchronise the audit anchors; check AUDIT_ANCHORS_URI; will retry');
  // Before the first number is issued, because the store may have been restored.
  await shared.sync().catch(onError);
  const syncing = poll({ work: () => shared.sync().then(() => false), intervalMs: 1_000, onError });
  return {
    anchors: shared,
    mirror: shared.mirror,
    async close() {
      await syncing.stop();
      await shared.sync().catch(onError);
      await shared.close();
    },
  };
};
