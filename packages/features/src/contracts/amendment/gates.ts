import { msg } from '@perennial/messages/message';
import type { Describe, GatesOf } from '../../gate.ts';
import { amendmentMessages } from './messages.ts';
import type { meta } from './meta.ts';
import { acknowledgementsOf } from './queries/acknowledgements.ts';
import { papersOf } from './queries/papers.ts';

const describe: Describe = async (store, scope, { subject }) => {
  const papers = await papersOf(store, scope, subject.id);
  return (_, locale) => {
    const t = amendmentMessages(locale);
    const files = papers.map(({ name, version, sha256 }) => ({
      name: t('ofVersion', { name, version }),
      path: `/v1/contracts/${subject.id}/papers/${sha256}`,
    }));
    return [{ label: t('paper.plural'), lines: files.length === 0 ? [t('noPapers')] : [], files }];
  };
};

export const gates: GatesOf<typeof meta> = {
  amendment: {
    reserved: msg('amendment.ownGate'),
    facts: { permission: 'fee.read', describe },
    async whyStale(store, scope, { subject, record: { version } }) {
      const current = await acknowledgementsOf(store, scope, subject.id);
      return (
        !current.some((one) => one.version === version) && msg('amendment.nothingToConfirm', { version })
      );
    },
  },
};
