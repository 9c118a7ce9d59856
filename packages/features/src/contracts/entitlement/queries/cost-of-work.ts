import type { Cost } from '@perennial/compose/summary/words';
import type { Metering } from '@perennial/domain/contracts/entitlement/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { PlatformStore } from '@perennial/store/open';

/** What a piece of work holds of the contract, for the summary of its approval. */
export const costOfWork = async (
  { entitlements }: Pick<PlatformStore, 'entitlements'>,
  scope: Scope,
  { no, serviceRequest, hours }: Metering & { no: string; hours?: number | undefined },
): Promise<Cost> => ({ held: await entitlements.ofRun(scope, no, hours), serviceRequest });
