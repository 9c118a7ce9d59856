import { vendorOf } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { GatesOf } from '../../gate.ts';
import type { meta } from './meta.ts';
import { isOutdated } from './queries/next.ts';

export const gates: GatesOf<typeof meta> = {
  renewal: {
    reserved: msg('renewal.ownGate'),
    async whyStale(store, signer, { tenant, subject: { id } }) {
      const scope = vendorOf(signer);
      const renewal = await store.renewals.get(scope, id);
      if (renewal?.state === 'pending' && !(await isOutdated(store, scope, renewal))) return false;
      await store.jobs.setDue('renewal', { tenant, id }, 0);
      return msg('renewal.withdrawn');
    },
  },
};
