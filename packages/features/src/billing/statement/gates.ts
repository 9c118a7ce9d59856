import { vendorOf } from '@perennial/domain/scope/rules';
import { superseded } from '@perennial/feature-kit/gate/facts';
import { msg } from '@perennial/messages/message';
import type { Describe, GatesOf } from '../../gate.ts';
import { notifyVendor } from './actions/notify.ts';
import type { meta } from './meta.ts';
import { loadSubmitted } from './queries/submitted.ts';

const isOutdated = async (...[store, asker, { subject, state }]: Parameters<Describe>): Promise<boolean> => {
  const scope = vendorOf(asker);
  const record = state === 'pending' && (await store.statements.get(scope, subject.id));
  return record ? store.accounts.isOutdated(scope, record) : false;
};

export const gates: GatesOf<typeof meta> = {
  statement: {
    facts: {
      permission: 'account.read',
      describe: async (...args) => ((await isOutdated(...args)) ? superseded : undefined),
    },
    whyStale: async (...args) => (await isOutdated(...args)) && msg('statement.outdated'),
    async afterSignature({ store, now, urls }, signer, { subject }) {
      const record = await store.statements.get(vendorOf(signer), subject.id);
      const loaded = record && (await loadSubmitted(store, record));
      if (loaded?.state === 'confirmed' || loaded?.objection)
        await notifyVendor(
          { store, now, consoleUrl: urls.console },
          loaded,
          loaded.objection ? 'disputed' : 'confirmed',
        );
    },
  },
};
