/** The page of one upgrade, updated live. */

import { Badge, Button, Group, Stack, Text } from '@mantine/core';
import { upgradePhases } from '@perennial/domain/delivery/upgrade/run/phases/rules';
import { useQuery } from '@tanstack/react-query';
import { getRouteApi } from '@tanstack/react-router';
import { postForm } from '../../../api/client.ts';
import { useMe } from '../../../api/me.ts';
import { useLocale, useT } from '../../../i18n/hooks.ts';
import { BackLink } from '../../../parts/back-link.tsx';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import { Instant } from '../../../parts/instant.tsx';
import { TextLink } from '../../../parts/links.tsx';
import { PageTitle } from '../../../parts/page-title.tsx';
import { PhaseLine } from '../../../parts/phase-line.tsx';
import { flowColors } from '../../../parts/run-colors.ts';
import { Failed, Loading } from '../../../parts/state.tsx';
import { SubjectLink } from '../../../parts/subject-link.tsx';
import { RevalidationsOf } from '../../quality/revalidation/index.ts';
import { RiskBadge } from '../change/index.ts';
import { planField } from '../launch/index.ts';
import { Blockers } from './blockers.tsx';
import { runForms } from './forms.ts';
import { offeredFor } from './offered.ts';
import { OwnPart } from './own-part.tsx';
import { FoldedWarnings } from './plan-warnings.tsx';
import {
  type UpgradeDetail,
  upgradePlanQuery,
  upgradeQuery,
  useUpgradeCommand,
  useUpgradeProgress,
} from './queries.ts';
import { UpgradeRisks } from './risks.tsx';
import { Standing } from './standing.tsx';
import { Waves } from './waves.tsx';

const Commands = ({ run }: { run: UpgradeDetail }) => {
  const t = useT();
  const give = useUpgradeCommand(run.no);
  const forms = runForms(t);
  const plan = useQuery(upgradePlanQuery(run.no)).data?.text;
  const { no, outcome, abort, rollback } = run;
  return (
    <Group gap="xs">
      {offeredFor(run).map((name) => (
        <DialogButton
          key={name}
          label={t(`upgradeCommand.${name}`)}
          variant={name === 'start' || name === 'resume' ? 'filled' : 'default'}
          form={forms[name]}
          send={(body, key) => give(name, body, key)}
          changes={['upgrade', run.no]}
        />
      ))}
      {plan === undefined || outcome || abort || rollback ? null : (
        <DialogButton
          label={t('migrationCommand.edit-plan')}
          form={{
            fields: [
              { kind: 'note', name: 'hint', label: t('upgradeForm.replanHint') },
              planField('upgrade', plan),
              { kind: 'line', name: 'reason', label: t('common.reason') },
            ],
            bodyOf: (values) => ({ plan: values.plan, reason: values.reason }),
          }}
          edits={`upgrade/${no}`}
          send={(body, idempotencyKey, ifMatch) =>
            postForm('/v1/upgrades/{no}/replan', { ifMatch, params: { no }, body, idempotencyKey })
          }
          changes={['upgrade', no]}
        />
      )}
    </Group>
  );
};

const { useParams } = getRouteApi('/upgrades/$no');

const WholeUpgrade = ({ run }: { run: UpgradeDetail }) => {
  const { no } = run;
  const t = useT();
  const { can, customer } = useMe();
  const lang = useLocale();
  const { data: progress } = useUpgradeProgress(no);
  const give = useUpgradeCommand(no);
  const waiting = run.approvals.filter(({ state }) => state === 'pending');
  return (
    <Stack>
      <BackLink to="/upgrades">{t('page.upgrades')}</BackLink>
      <PageTitle
        own
        title={`${run.no} · ${run.title}`}
        actions={
          <>
            {can('report.export') ? (
              <Button
                component="a"
                href={`/exports/upgrade.pdf?${new URLSearchParams({ no, lang })}`}
                size="xs"
                variant="default"
              >
                {t('upgrade.reportPdf')}
              </Button>
            ) : null}
            {run.links.temporalSummary && customer === undefined ? (
              <Button component="a" href={run.links.temporalSummary} size="xs" variant="default">
                {t('common.viewInTemporalUi')}
              </Button>
            ) : null}
          </>
        }
      >
        <Badge variant="light" color={flowColors[run.state]} tt="none">
          {t(`runState.${run.state}`)}
        </Badge>
        {run.risk === 'major' || run.risk === 'emergency' ? <RiskBadge risk={run.risk} /> : null}
        <TextLink
          to="/releases/$id"
          params={{ id: `${run.release.product}@${run.release.version}` }}
          size="sm"
        >
          {run.release.product} {run.release.version}
        </TextLink>
        {run.change === undefined ? null : <SubjectLink type="change" id={run.change} />}
      </PageTitle>
      {progress ? <Standing progress={progress} /> : null}
      {can('upgrade.operate') ? <Commands run={run} /> : null}
      {progress ? (
        <PhaseLine
          phases={upgradePhases}
          nameOf={(phase) => t(`upgradePhase.${phase}`)}
          progress={progress}
        />
      ) : null}
      <Blockers no={no} blockers={run.blockers} accept={(body, key) => give('accept', body, key)} />
      {waiting.map((approval) => (
        <Text key={approval.no} size="sm">
          {t('upgrade.awaitingApproval')}{' '}
          <TextLink to="/approvals/$no" params={{ no: approval.no }} size="sm" underline="always">
            {t('common.viewApproval')}
          </TextLink>
        </Text>
      ))}
      {run.noticeUntil && run.phase === 'notice' ? (
        <Text size="sm">
          {t('upgrade.noticeUntil')} <Instant at={run.noticeUntil} />
        </Text>
      ) : null}
      <Waves run={run} />
      <FoldedWarnings warnings={run.warnings} />
      <RevalidationsOf upgrade={no} />
      <UpgradeRisks no={no} />
    </Stack>
  );
};

export const UpgradePage = () => {
  const { data: run, error, refetch } = useQuery(upgradeQuery(useParams().no));
  if (error) return <Failed error={error} retry={() => void refetch()} />;
  if (!run) return <Loading />;
  return run.isPart ? <OwnPart run={run} /> : <WholeUpgrade run={run} />;
};
