import { textHash } from '@perennial/domain/platform/hash/text';
import { isRealVendor } from '@perennial/domain/platform/vendor/scratch';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { mailMessages } from '@perennial/messages/mail';
import type { Logger } from '@perennial/service-kit/logger';
import type { Anchors } from '@perennial/store/platform/audit/anchors';
import { coversAnchor } from '@perennial/store/platform/audit/covers-anchor';
import type { SealKey } from '@perennial/store/platform/audit/seal-port';
import { notify } from '@perennial/store/platform/notification/notify';
import { findRecipients } from '@perennial/store/platform/notification/recipients';
import type { Store } from '../../../store.ts';

type ReportStore = Pick<Store, 'securityEvents' | 'deliveries' | 'registers'>;

export type WatchDeps = {
  seals: Pick<Store['seals'], 'standing'>;
  /** Where a loss is reported. Without it, the loss is only logged. */
  store?: ReportStore;
  anchors: Anchors;
  logger: Logger;
};

const lossRemedy =
  'the store seems to be restored from an older backup: the audit log lacks what its newest checkpoint covers, and nothing is sealed until that is acknowledged; bring the newest backup back, or POST /v1/audit/restored (perennial audit restored)';

export type Watch = {
  /** Whether the log holds every signed entry, or its loss was acknowledged. Reports a loss once. */
  isWhole(tenant: string, key: SealKey): Promise<boolean>;
};

/** Each lost checkpoint is mailed once, to those who can acknowledge the loss or appoint somebody who can. */
const reportLoss = async (store: ReportStore, tenant: string, checkpoint: string): Promise<void> => {
  const scope: Scope = { tenant, actor: systemActor, requestId: 'sealer' };
  await store.securityEvents.record(scope, {
    kind: 'integrity-failure',
    detail: { what: 'restored-unnamed' },
    gather: { by: 'restored-unnamed', occurrences: 1 },
  });
  const roles = ['security-administrator', 'administrator'];
  await store.deliveries.queue(
    notify({
      id: `sealing/${tenant}/${textHash(checkpoint).slice(0, 16)}`,
      tenant,
      event: 'reminder',
      about: 'audit',
      now: Date.now(),
      to: await findRecipients(store, scope, { of: [null], roles }),
      text: ({ locale }) => {
        const t = mailMessages(locale);
        return { subject: t('sealingStopped.subject'), text: t('sealingStopped.text') };
      },
    }),
  );
};

export const createWatch = ({ seals, store, anchors, logger }: WatchDeps): Watch => {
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
        if (store) await reportLoss(store, tenant, note);
        reported.add(tenant);
      }
      return false;
    },
  };
};
