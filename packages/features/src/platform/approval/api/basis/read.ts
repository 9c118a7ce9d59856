/** What an approval signs, as text for the standalone signing page and the CLI. The console shows the same facts. */

import { may } from '@perennial/domain/platform/access/policy';
import type { Fact } from '@perennial/feature-kit/gate/facts';
import { deliveryMessages } from '@perennial/messages/delivery/pages';
import type { Locale } from '@perennial/messages/translate';
import type { Describe } from '../../../../gate.ts';
import { gateOf } from '../gates.ts';

/** Undefined if the subject has no details, or if the caller may not read it. */
export const readBasis = async (
  ...[store, scope, approval]: Parameters<Describe>
): Promise<Record<Locale, Fact[]> | undefined> => {
  const { facts } = gateOf(approval.subject);
  const factsIn =
    facts && may(scope, facts.permission) ? await facts.describe(store, scope, approval) : undefined;
  return (
    factsIn && {
      'zh-CN': factsIn(deliveryMessages('zh-CN'), 'zh-CN'),
      'en': factsIn(deliveryMessages('en'), 'en'),
    }
  );
};
