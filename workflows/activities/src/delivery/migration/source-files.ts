/** Binds a run, and so its approvals, to the source files that it began with. */
import { hashFiles } from '@perennial/connectors/database/hash-files';
import type {
  MigrationStepActivities,
  RunRef,
  StepResult,
} from '@perennial/definitions/delivery/migration/activities';
import type { Caveats } from '@perennial/domain/delivery/migration/coverage/rules';
import { isFileSource } from '@perennial/domain/delivery/migration/plan/source-kind';
import type { SourceFile } from '@perennial/domain/delivery/migration/reconciliation/rules';
import { asEvidence, type Message, msg } from '@perennial/messages/message';
import type { StepDeps } from './deps.ts';
import { withHeartbeat } from './heartbeat.ts';
import { lastMeasured } from './scope.ts';
import { passed, stopped } from './step-result.ts';

const currentFiles = async (
  deps: StepDeps,
  { tenant, planHash }: RunRef,
): Promise<SourceFile[] | undefined> => {
  const source = (await deps.planOf(tenant, planHash))?.source;
  if (!source || !isFileSource(source)) return undefined;
  return hashFiles(source, (name, as) => deps.resolveSecret(name, tenant, as));
};

const maxNamed = 3;

/** Names the files that differ. Undefined if none does, or if the run began before hashes were recorded. */
export const changedFiles = async (deps: StepDeps, of: RunRef): Promise<Message | undefined> => {
  const now = await currentFiles(deps, of);
  const before = now && (await lastMeasured(deps, of, 'files'))?.files;
  if (!now || !before) return undefined;
  const names = [...Map.groupBy([...before, ...now], ({ name }) => name)]
    .filter(([, [one, other]]) => one?.sha256 !== other?.sha256)
    .map(([name]) => name);
  if (names.length === 0) return undefined;
  const more = names.length > maxNamed ? ` (+${names.length - maxNamed})` : '';
  return msg('reload.filesDiffer', { files: names.slice(0, maxNamed).join(', ') + more });
};

export const withLimit = <T extends Caveats>(caveats: T, limit: Message): T =>
  caveats.limits.some(({ evidence }) => evidence === limit.message)
    ? caveats
    : { ...caveats, limits: [asEvidence(limit), ...caveats.limits] };

export const limitProof = async (deps: StepDeps, of: RunRef, limit: Message): Promise<void> => {
  const scope = await lastMeasured(deps, of, 'scope');
  if (!scope?.coverage) return;
  const coverage = withLimit(scope.coverage, limit);
  if (coverage === scope.coverage) return;
  const checked = withLimit(scope.checked ?? { limits: [], notices: [] }, limit);
  await deps.reports.note(of.tenant, of.no, [{ ...scope, at: Date.now(), coverage, checked }]);
};

/** Plans before version 3 could always continue with a corrected file. They still can, with a limited proof. */
export const checkFiles =
  (deps: StepDeps): MigrationStepActivities['checkFiles'] =>
  async (of) => {
    const plan = await deps.planOf(of.tenant, of.planHash);
    if (!plan || !isFileSource(plan.source)) return passed();
    const changed = await withHeartbeat(() => changedFiles(deps, of));
    if (!changed) return passed();
    if (plan.version >= 3) return stopped(msg('reload.approvalVoid', { why: changed, no: of.no }));
    await limitProof(deps, of, changed);
    return passed();
  };

export const withFileChecks = (deps: StepDeps, steps: MigrationStepActivities): MigrationStepActivities => {
  const checked =
    <Ref extends RunRef>(step: (of: Ref) => Promise<StepResult>) =>
    async (of: Ref): Promise<StepResult> => {
      const result = await checkFiles(deps)(of);
      return result.verdict === 'passed' ? step(of) : result;
    };
  return {
    ...steps,
    probe: async (of) => {
      const files = await withHeartbeat(() => currentFiles(deps, of));
      if (files)
        await deps.reports.note(of.tenant, of.no, [
          { load: 'source', part: 'files', table: '', at: Date.now(), checks: [], files },
        ]);
      return steps.probe(of);
    },
    checkLoad: checked(steps.checkLoad),
    startDelta: checked(steps.startDelta),
    verifyTable: checked(steps.verifyTable),
    compareAll: checked(steps.compareAll),
    deliver: checked(steps.deliver),
    reconcile: checked(steps.reconcile),
    freeze: checked(steps.freeze),
    setSequences: checked(steps.setSequences),
  };
};
