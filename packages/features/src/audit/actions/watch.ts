import { systemActor } from '@perennial/domain/scope/rules';
import { isRealVendor } from '@perennial/domain/vendor/scratch';
import type { Logger } from '@perennial/service-kit/logger';
import type { Anchors } from '@perennial/store/audit/anchors';
import { coversAnchor } from '@perennial/store/audit/covers-anchor';
import type { SealKey } from '@perennial/store/ports';
import type { Store } from '../../store.ts';

export type WatchDeps = {
  seals: Pick<Store['seals'], 'standing'>;
  securityEvents?: Pick<Store['securityEvents'], 'record'>;
  anchors: Anchors;
  logger: Logger;
};

export const lossRemedy =
  'the store seems to be restored from an older backup: the audit log lacks what its newest checkpoint covers, and nothing is sealed until that is acknowledged; bring the newest backup back, or POST /v1/audit/restored (perennial audit restored)';

export type Watch = {
  /** Whether the log holds every signed entry, or its loss was acknowledged. Reports a loss once. */
  isWhole(tenant: string, key: SealKey): Promise<boolean>;
};

export const createWatch = ({ seals, securityEvents, anchors, logger }: WatchDeps): Watch => {
  const reported = new Set<string>();
  return {
    async isWhole(tenant, key) {
      // 0.1.0 also kept an anchor for the system tenant.
      const note = isRealVendor(tenant) ? await anchors.newest(tenant) : undefined;
      if (note === undefined || (await coversAnchor(seals, tenant, key, note))) {
        reported.delete(tenant);
        return true;
      }
      if (!reported.has(tenant)) {
        logger.error({ tenant, checkpoint: note }, lossRemedy);
        await securityEvents?.record(
          { tenant, actor: systemActor, requestId: 'sealer' },
          {
            kind: 'integrity-failure',
            detail: { what: 'restored-unnamed' },
            gather: { by: 'restored-unnamed', occurrences: 1 },
          },
        );
        reported.add(tenant);
      }
      return false;
    },
  };
};
