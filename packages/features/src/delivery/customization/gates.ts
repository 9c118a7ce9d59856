import { fact } from '@perennial/feature-kit/gate/facts';
import { msg } from '@perennial/messages/message';
import type { Describe, GatesOf } from '../../gate.ts';
import type { meta } from './meta.ts';

/** The summary may shorten these texts, and the statement has only the latest one. */
const describe: Describe = async (store, scope, { subject, gate }) => {
  const record = await store.customizations.get(scope, subject.id);
  return (
    record && (() => fact(record.title, record.description, gate === 'acceptance' && record.estimate?.note))
  );
};

export const gates: GatesOf<typeof meta> = {
  customization: {
    reserved: msg('customization.ownGate'),
    facts: { permission: 'customization.read', describe },
  },
};
