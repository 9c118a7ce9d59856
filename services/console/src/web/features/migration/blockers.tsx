/** What stands in the way, and the two ways on: do it again, or accept by signature what was found. */
import { Alert, Button, Group, Stack, Text } from '@mantine/core';
import { useMutation } from '@tanstack/react-query';
import { Failed } from '../../parts/state.tsx';
import { useFinding } from '../../words/findings.ts';
import { useWords } from '../../words/lang.tsx';
import { migrationCommandWords } from '../../words/migration.ts';
import { words } from '../../words/words.ts';
import { ApprovalNeeded, approvalsNeeded } from '../approval/needed.tsx';
import { type Run, useMigrationCommand } from './queries.ts';

const said = words({
  title: ['需要处理后才能继续', 'It waits for somebody'],
});

type Blocker = Run['blockers'][number];

/** Whoever may not sign alone learns what has to be signed. */
const Accept = ({ run, blocker: { table, finding } }: { run: Run; blocker: Blocker }) => {
  const names = useWords(migrationCommandWords);
  const give = useMigrationCommand(run.no);
  const { mutate, isPending, error } = useMutation({
    mutationFn: (key: string) =>
      give('accept-risk', { finding, ...(table === undefined ? {} : { table }) }, key),
  });
  const needed = approvalsNeeded(error);
  return (
    <>
      <Button size="xs" variant="default" loading={isPending} onClick={() => mutate(crypto.randomUUID())}>
        {names['accept-risk']}
      </Button>
      {needed.length > 0 ? <ApprovalNeeded numbers={needed} /> : error ? <Failed error={error} /> : null}
    </>
  );
};

const One = ({ run, blocker }: { run: Run; blocker: Blocker }) => {
  const names = useWords(migrationCommandWords);
  const give = useMigrationCommand(run.no);
  const told = useFinding();
  const { table, finding, step, reason, waivable } = blocker;
  const retry = useMutation({
    mutationFn: (key: string) => give('retry', table === undefined ? {} : { table }, key),
  });
  return (
    <Stack gap={4} align="flex-start">
      <Text size="sm">
        <b>{[table, finding ?? step].filter(Boolean).join(' · ')}</b> {told(reason)}
      </Text>
      <Group gap="xs">
        {run.next.includes('retry') ? (
          <Button
            size="xs"
            variant="default"
            loading={retry.isPending}
            onClick={() => retry.mutate(crypto.randomUUID())}
          >
            {names.retry}
          </Button>
        ) : null}
        {waivable && run.next.includes('accept-risk') ? <Accept run={run} blocker={blocker} /> : null}
      </Group>
      {retry.error ? <Failed error={retry.error} /> : null}
    </Stack>
  );
};

export const Blockers = ({ run }: { run: Run }) => {
  const w = useWords(said);
  if (run.blockers.length === 0) return null;
  return (
    <Alert color="orange" title={w.title} role="status">
      <Stack>
        {run.blockers.map((blocker) => (
          <One key={`${blocker.step} ${blocker.table} ${blocker.finding}`} run={run} blocker={blocker} />
        ))}
      </Stack>
    </Alert>
  );
};
