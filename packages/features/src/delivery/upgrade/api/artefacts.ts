import { deliveredArtefact } from '@perennial/domain/delivery/release/artefacts';
import { isScriptless } from '@perennial/domain/delivery/upgrade/manual/scriptless';
import type { UpgradePlan } from '@perennial/domain/delivery/upgrade/plan/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { Store } from '../../../store.ts';

/** Writes the release's uploaded files into a plan, so that the signatures bind their hashes. */
export const withUploadedArtefacts = async (
  store: Store,
  scope: Scope,
  plan: UpgradePlan,
): Promise<UpgradePlan> => {
  // A plan that was copied from another upgrade lists the files of another release.
  const { artefacts: _copied, ...written } = plan;
  // Files are delivered through a shell, for scripts.
  const release = isScriptless(plan) ? undefined : await store.releases.get(scope, plan.release);
  const uploaded = await Promise.all(
    (release?.artefacts ?? []).map(async ({ name, sha256 }) => {
      const { complete, received: bytes } = await store.artefacts.upload(scope.tenant, sha256);
      return complete ? deliveredArtefact.safeParse({ name, sha256, bytes }).data : undefined;
    }),
  );
  const artefacts = uploaded.filter((one) => one !== undefined);
  return artefacts.length === 0 ? written : { ...written, artefacts };
};
