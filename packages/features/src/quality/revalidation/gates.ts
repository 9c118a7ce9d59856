import { fact } from '@perennial/feature-kit/gate/facts';
import { msg } from '@perennial/messages/message';
import type { Describe, GatesOf } from '../../gate.ts';
import { whyStale } from './actions/stale.ts';
import { packMessages } from './messages.ts';
import type { meta } from './meta.ts';
import { loadPack } from './queries/pack.ts';
import { deviationLines } from './summary.ts';

const describe: Describe = async (store, scope, { subject: { id: no }, record: { version } }) => {
  const record = await store.revalidations.get(scope, no);
  if (!record) return undefined;
  const { pack } = await loadPack(store, record, version);
  return (_, lang) => {
    const t = packMessages(lang);
    const query = new URLSearchParams({ no, edition: String(version), lang });
    const files = ['pdf', 'xlsx'].map((format) => ({
      name: `${no}.${format}`,
      path: `/exports/revalidation.${format}?${query}`,
    }));
    return [{ label: t('kind'), lines: [], files }, ...fact(t('deviations'), ...deviationLines(pack, lang))];
  };
};

export const gates: GatesOf<typeof meta> = {
  revalidation: {
    reserved: msg('revalidation.ownGate'),
    facts: { permission: 'revalidation.read', describe },
    whyStale: async (store, scope, { subject: { id: no } }) => {
      const record = await store.revalidations.get(scope, no);
      return record !== undefined && whyStale(store, record);
    },
  },
};
