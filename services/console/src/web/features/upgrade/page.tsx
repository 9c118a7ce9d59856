/** One upgrade as it moves: its phases, what it waits for, and its sites wave by wave. */
import { Badge, Button, Group, Stack, Text } from '@mantine/core';
import { upgradePhases } from '@perennial/domain/upgrade/run/phases/rules';
import { useQuery } from '@tanstack/react-query';
import { getRouteApi } from '@tanstack/react-router';
import { DialogButton } from '../../parts/form/dialog-button.tsx';
import { Instant } from '../../parts/instant.tsx';
import { TextLink } from '../../parts/links.tsx';
import { PageTitle } from '../../parts/page-title.tsx';
import { PhaseLine } from '../../parts/phase-line.tsx';
import { Failed, Loading } from '../../parts/state.tsx';
import { useWords } from '../../words/lang.tsx';
import { flowColors, runStateWords } from '../../words/run.ts';
import { upgradeCommandWords, upgradePhaseWords } from '../../words/upgrade.ts';
import { words } from '../../words/words.ts';
import { useMe } from '../identity/me.ts';
import { Blockers } from './blockers.tsx';
import { runForms, upgradeFormWords } from './forms.ts';
import { offeredFor } from './offered.ts';
import { PlanWarnings } from './plan-warnings.tsx';
import { type Upgrade, upgradeQuery, useUpgradeCommand, useUpgradeProgress } from './queries.ts';
import { Waves } from './waves.tsx';

const said = words({
  temporal: ['在 Temporal 中查看流程', 'The workflow in Temporal UI'],
  waits: ['等待签署：', 'Waits for signatures:'],
  notice: ['变更预告期至', 'No site begins before'],
});

const Commands = ({ run }: { run: Upgrade }) => {
  const names = useWords(upgradeCommandWords);
  const say = useWords(upgradeFormWords);
  const give = useUpgradeCommand(run.no);
  const forms = runForms(say);
  return (
    <Group gap="xs">
      {offeredFor(run).map((name) => (
        <DialogButton
          key={name}
          label={names[name]}
          variant={name === 'start' || name === 'resume' ? 'filled' : 'default'}
          form={forms[name]}
          send={(body, key) => give(name, body, key)}
          changes={['upgrade', run.no]}
        />
      ))}
    </Group>
  );
};

const { useParams } = getRouteApi('/upgrades/$no');

export const UpgradePage = () => {
  const { no } = useParams();
  const w = useWords(said);
  const states = useWords(runStateWords);
  const phases = useWords(upgradePhaseWords);
  const { can, customer } = useMe();
  const { data: run, error, refetch } = useQuery(upgradeQuery(no));
  const { data: progress } = useUpgradeProgress(no);
  const give = useUpgradeCommand(no);
  if (error) return <Failed error={error} retry={() => void refetch()} />;
  if (!run) return <Loading />;
  const waiting = run.approvals.filter(({ state }) => state === 'pending');
  return (
    <Stack>
      <PageTitle
        own
        title={`${run.no} · ${run.title}`}
        actions={
          run.links.temporal && customer === undefined ? (
            <Button component="a" href={run.links.temporal} size="xs" variant="default">
              {w.temporal}
            </Button>
          ) : null
        }
      >
        <Badge variant="light" color={flowColors[run.state]} tt="none">
          {states[run.state]}
        </Badge>
        <Text size="sm" c="dimmed">
          {run.release.product} {run.release.version}
        </Text>
      </PageTitle>
      {can('upgrade.operate') ? <Commands run={run} /> : null}
      {progress ? <PhaseLine phases={upgradePhases} names={phases} progress={progress} /> : null}
      <Blockers blockers={run.blockers} accept={(body, key) => give('accept', body, key)} />
      <PlanWarnings warnings={run.warnings} />
      {waiting.map((approval) => (
        <Text key={approval.no} size="sm">
          {w.waits}{' '}
          <TextLink to="/approvals/$no" params={{ no: approval.no }} size="sm">
            {approval.no}
          </TextLink>
        </Text>
      ))}
      {run.noticeUntil && run.phase === 'notice' ? (
        <Text size="sm">
          {w.notice} <Instant at={run.noticeUntil} />
        </Text>
      ) : null}
      <Waves run={run} />
    </Stack>
  );
};
