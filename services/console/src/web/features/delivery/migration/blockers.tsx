/** A migration's blockers. Each can be retried, and some accepted as a risk. */

import { Alert, Button, Group, Stack, Text } from '@mantine/core';
import { useMutation } from '@tanstack/react-query';
import { useExplain } from '../../../i18n/explain.ts';
import { useT } from '../../../i18n/hooks.ts';
import { ApprovalNeeded, approvalsNeeded } from '../../../parts/approval-needed.tsx';
import { Failed } from '../../../parts/state.tsx';
import { useFindingTitle } from './finding-title.ts';
import { type MigrationDetail, useMigrationCommand } from './queries.ts';

type Blocker = MigrationDetail['blockers'][number];

/** If this needs an approval, the response names it. */
const Accept = ({ run, blocker: { table, finding } }: { run: MigrationDetail; blocker: Blocker }) => {
  const t = useT();
  const give = useMigrationCommand(run.no);
  const { mutate, isPending, error } = useMutation({
    mutationFn: (key: string) =>
      give('accept-risk', { finding, ...(table === undefined ? {} : { table }) }, key),
  });
  const needed = approvalsNeeded(error);
  return (
    <>
      <Button size="xs" variant="default" loading={isPending} onClick={() => mutate(crypto.randomUUID())}>
        {t('migrationCommand.accept-risk')}
      </Button>
      {needed.length > 0 ? <ApprovalNeeded numbers={needed} /> : error ? <Failed error={error} /> : null}
    </>
  );
};

/** A step without a label, such as one of a newer worker, has no name to show. */
const useStepName = (): ((step: string) => string | undefined) => {
  const t = useT();
  return (step) => {
    const code = `migrationStep.${step}` as 'migrationStep.smoke';
    return t(code).includes('migrationStep.') ? undefined : t(code);
  };
};

const One = ({ run, blocker }: { run: MigrationDetail; blocker: Blocker }) => {
  const t = useT();
  const give = useMigrationCommand(run.no);
  const [explain, stepName, titleOf] = [useExplain(), useStepName(), useFindingTitle(run.no)];
  const { table, finding, step, reason, waivable } = blocker;
  const retry = useMutation({
    mutationFn: (key: string) => give('retry', table === undefined ? {} : { table }, key),
  });
  return (
    <Stack gap={4} align="flex-start">
      <Text size="sm" fw={600}>
        {[stepName(step), table, titleOf(finding) ?? (finding?.includes('.') ? undefined : finding)]
          .filter(Boolean)
          .join(' · ')}
      </Text>
      <Text size="sm" style={{ whiteSpace: 'pre-line' }}>
        {explain(reason)}
      </Text>
      <Group gap="xs">
        {run.next.includes('retry') ? (
          <Button
            size="xs"
            variant="default"
            loading={retry.isPending}
            onClick={() => retry.mutate(crypto.randomUUID())}
          >
            {t(step === 'rollback' ? 'migration.giveUpRollback' : 'migrationCommand.retry')}
          </Button>
        ) : null}
        {waivable && run.next.includes('accept-risk') ? <Accept run={run} blocker={blocker} /> : null}
      </Group>
      {retry.error ? <Failed error={retry.error} /> : null}
    </Stack>
  );
};

export const Blockers = ({ run }: { run: MigrationDetail }) => {
  const t = useT();
  if (run.blockers.length === 0) return null;
  return (
    <Alert color="orange" title={t('run.actionRequired')} role="status">
      <Stack>
        {run.blockers.map((blocker) => (
          <One key={`${blocker.step} ${blocker.table} ${blocker.finding}`} run={run} blocker={blocker} />
        ))}
      </Stack>
    </Alert>
  );
};
