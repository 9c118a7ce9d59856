/** A site's card in its wave, and the dialog with its steps and checks. */

import { Anchor, Badge, Card, Group, Progress, Stack, Text, UnstyledButton } from '@mantine/core';
import { isRollingBack, siteStages } from '@perennial/domain/delivery/upgrade/site/rules';
import { manualStepMessages } from '@perennial/messages/delivery/manual-step';
import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { useState } from 'react';
import { useNameOf } from '../../../api/directory.ts';
import { useMe } from '../../../api/me.ts';
import { useExplain } from '../../../i18n/explain.ts';
import { type Translate, useMessages, useT } from '../../../i18n/hooks.ts';
import { Dialog } from '../../../parts/dialog.tsx';
import { useDuration } from '../../../parts/duration.ts';
import { Facts } from '../../../parts/facts.tsx';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import { Instant } from '../../../parts/instant.tsx';
import { flowColors } from '../../../parts/run-colors.ts';
import { Failed, Loading } from '../../../parts/state.tsx';
import { Blockers } from './blockers.tsx';
import { siteForms } from './forms.ts';
import { Loss } from './loss.tsx';
import { offeredAt, offersRunAgain } from './offered.ts';
import { Output } from './output.tsx';
import { type SiteUpgrade, siteQuery, upgradeQuery, useSiteCommand } from './queries.ts';
import { SafetyCopies } from './safety-copies.tsx';
import { Steps } from './steps.tsx';
import { useTitles } from './titles.ts';
import { WriterHolds } from './writer-holds.tsx';

const stageOf = (site: SiteUpgrade): SiteUpgrade['stage'] | 'rollback' | undefined => {
  if (site.outcome !== undefined || site.state === 'planned') return undefined;
  return isRollingBack(site) || site.heldRollback ? 'rollback' : site.stage;
};

/** The stored reason of an automatic rollback is raw evidence, which the table of steps already shows. */
const rollbackReason = (
  { rollback, steps }: SiteUpgrade,
  t: Translate,
  titles: ReadonlyMap<string, string>,
): string | undefined => {
  if (!rollback || rollback.cause === 'person') return rollback?.reason;
  if (rollback.cause === 'window') return t('upgradeSite.rolledBackByWindow');
  if (rollback.cause === 'rehearsed') return t('upgradeSite.rolledBackInRehearsal');
  const failed = steps.filter(
    ({ verdict, stage, accepted }) => verdict === 'failed' && stage !== 'rollback' && !accepted,
  );
  const checks = [...new Set(failed.map(({ id }) => titles.get(id) ?? id))].join(', ');
  return checks === ''
    ? t('upgradeSite.rolledBackUnattended')
    : t('upgradeSite.rolledBackByCheck', { checks });
};

const HeldUp = ({ site: { heldUp } }: { site: SiteUpgrade }) => {
  const t = useT();
  if (!heldUp) return null;
  return (
    <Text size="xs" span display="block" mt={4} style={{ overflowWrap: 'anywhere' }}>
      {t(`upgradeSite.stalledBy.${heldUp.by}`, { what: heldUp.what })}
    </Text>
  );
};

/** The site's blocker or next window, if it is waiting. */
const Waiting = ({ site: { upgrade, state, blockers, window, postponedTo } }: { site: SiteUpgrade }) => {
  const explain = useExplain(useTitles(upgrade));
  const t = useT();
  const [blocker] = blockers;
  const isParked = state === 'waiting' || state === 'parked';
  const opensAt =
    postponedTo ?? (isParked && window && Date.parse(window.from) > Date.now() ? window.from : undefined);
  if (!blocker && opensAt === undefined) return null;
  return (
    <Text size="xs" span mt={4} lineClamp={3} style={{ overflowWrap: 'anywhere' }}>
      {blocker
        ? explain(blocker.reason)
        : t(postponedTo ? 'upgradeSite.postponedTo' : 'upgradeSite.windowOpens')}{' '}
      {opensAt === undefined ? null : <Instant at={opensAt} />}
    </Text>
  );
};

const Awaited = ({ site: { task } }: { site: SiteUpgrade }) => {
  const [t, m] = [useT(), useMessages(manualStepMessages)];
  return task ? (
    <Text size="xs" fw={600} span display="block" mt={4}>
      {m('waiting', { role: t(`role.${task.role}`) })}
    </Text>
  ) : null;
};

const TasksLink = ({ site: { upgrade: no, site, task, steps } }: { site: SiteUpgrade }) => {
  const m = useMessages(manualStepMessages);
  if (!task && !steps.some(({ reported }) => reported)) return null;
  return (
    <Anchor
      size="sm"
      renderRoot={(props) => <Link to="/upgrades/$no/sites/$site" params={{ no, site }} {...props} />}
    >
      {m('page')}
    </Anchor>
  );
};

const Whole = ({ no, id }: { no: string; id: string }) => {
  const t = useT();
  const duration = useDuration();
  const { can } = useMe();
  const titles = useTitles(no);
  const give = useSiteCommand(no, id);
  const { data: site, error, refetch } = useQuery(siteQuery(no, id));
  const { data: run } = useQuery(upgradeQuery(no));
  if (error) return <Failed error={error} retry={() => void refetch()} />;
  if (!site) return <Loading />;
  const stage = stageOf(site);
  const offered = offeredAt(site, run).filter((name) =>
    can(name === 'keep' ? 'upgrade.accept' : 'upgrade.operate'),
  );
  const forms = siteForms(t, offersRunAgain(site));
  return (
    <Stack>
      <Blockers
        no={no}
        blockers={site.blockers}
        accept={site.heldRollback ? undefined : (body, key) => give('accept', body, key)}
      />
      <Awaited site={site} />
      <TasksLink site={site} />
      <Loss site={site} />
      <SafetyCopies site={site} />
      <WriterHolds site={site} />
      <Facts
        rows={[
          [t('common.version'), `${site.from} → ${site.to}`],
          [t('upgradeSite.stage'), stage && t(`siteStage.${stage}`)],
          [
            t('common.stalled'),
            site.heldUp && (
              <>
                <HeldUp site={site} />
                {t('upgradeSite.since')} <Instant at={site.heldUp.since} />
              </>
            ),
          ],
          [
            t('upgradeSite.window'),
            site.window && (
              <>
                <Instant at={site.window.from} /> – <Instant at={site.window.to} />
              </>
            ),
          ],
          [t('upgradeSite.postponedTo'), site.postponedTo && <Instant at={site.postponedTo} />],
          [t('common.downtime'), site.downtimeMs > 0 ? duration(site.downtimeMs) : undefined],
          [t('upgradeSite.downSince'), site.downSince && <Instant at={site.downSince} />],
          [t('upgradeSite.rollbackReason'), rollbackReason(site, t, titles)],
        ]}
      />
      {offered.length > 0 ? (
        <Group gap="xs">
          {offered.map((name) => (
            <DialogButton
              key={name}
              label={t(
                name === 'retry' && site.heldRollback ? 'siteCommand.fixForward' : `siteCommand.${name}`,
              )}
              form={forms[name]}
              send={(body, key) => give(name, body, key)}
              changes={['upgrade', no]}
            />
          ))}
        </Group>
      ) : null}
      <Steps site={site} />
      <Output evidence={site.evidence} />
    </Stack>
  );
};

export const SiteCard = ({ site }: { site: SiteUpgrade }) => {
  const t = useT();
  const nameOf = useNameOf();
  const [open, setOpen] = useState(false);
  const titles = useTitles(site.upgrade);
  const stage = stageOf(site);
  // A rollback is the expected end of a rehearsal.
  const isRehearsed = site.outcome === 'rolled-back' && site.rollback?.cause === 'rehearsed';
  const name = nameOf('sites', site.site) ?? site.site;
  const gates = site.steps.filter(({ undoneAt }) => undoneAt === undefined);
  const passed = gates.filter(({ verdict, warning }) => verdict === 'passed' && !warning).length;
  return (
    <>
      <UnstyledButton onClick={() => setOpen(true)} data-row>
        <Card withBorder padding="xs" component="span" display="block">
          <Text size="sm" fw={600} span display="block">
            {name}
          </Text>
          <Text size="xs" c="dimmed" span display="block">
            {site.from} → {site.to}
          </Text>
          <Badge
            size="sm"
            variant="light"
            color={isRehearsed ? 'teal' : flowColors[site.state]}
            tt="none"
            component="span"
            h="auto"
            styles={{ label: { whiteSpace: 'normal' } }}
          >
            {isRehearsed ? t('upgradeSite.rehearsed') : t(`siteState.${site.state}`)}
          </Badge>
          {stage ? (
            <Text size="xs" span display="block" mt={4}>
              {t(`siteStage.${stage}`)}
            </Text>
          ) : null}
          <HeldUp site={site} />
          <Awaited site={site} />
          <Waiting site={site} />
          {site.rollback && !isRehearsed ? (
            <Text size="xs" span mt={4} lineClamp={4}>
              {rollbackReason(site, t, titles)}
            </Text>
          ) : null}
          {stage && stage !== 'rollback' ? (
            <Progress
              component="span"
              display="block"
              mt={4}
              size="sm"
              value={(siteStages.indexOf(stage) * 100) / siteStages.length}
              aria-label={t(`siteStage.${stage}`)}
            />
          ) : null}
          {gates.length > 0 ? (
            <Text size="xs" c="dimmed" span display="block" mt={4}>
              {t('upgradeSite.checksPassed', { passed, all: gates.length })}
            </Text>
          ) : null}
        </Card>
      </UnstyledButton>
      <TasksLink site={site} />
      <Dialog
        opened={open}
        onClose={() => setOpen(false)}
        title={<span translate="no">{name}</span>}
        size="xl"
      >
        {open ? <Whole no={site.upgrade} id={site.site} /> : null}
      </Dialog>
    </>
  );
};
