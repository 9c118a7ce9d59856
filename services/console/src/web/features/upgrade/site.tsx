/** One site on its way: a card in its wave, and all that was done and measured there when it is opened. */
import { Badge, Card, Group, Progress, Stack, Table, Text, UnstyledButton } from '@mantine/core';
import { isGoingBack, siteStages } from '@perennial/domain/upgrade/site/rules';
import { heldUpIn } from '@perennial/i18n/held-up';
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { Dialog } from '../../parts/dialog.tsx';
import { durationWords, sayDuration } from '../../parts/duration.ts';
import { Facts } from '../../parts/facts.tsx';
import { DialogButton } from '../../parts/form/dialog-button.tsx';
import { Instant } from '../../parts/instant.tsx';
import { Failed, Loading } from '../../parts/state.tsx';
import { useFinding } from '../../words/findings.ts';
import { useLang, useWords } from '../../words/lang.tsx';
import { useNames } from '../../words/names.ts';
import { flowColors } from '../../words/run.ts';
import { siteCommandWords, siteStageWords, siteStateWords } from '../../words/upgrade.ts';
import { words } from '../../words/words.ts';
import { useMe } from '../identity/me.ts';
import { useNameOf } from '../register/directory.ts';
import { Blockers } from './blockers.tsx';
import { siteForms, upgradeFormWords } from './forms.ts';
import { offeredAt } from './offered.ts';
import { type Site, siteQuery, useSiteCommand } from './queries.ts';

const said = words({
  gates: [
    (passed: number, all: number) => `检查通过 ${passed} / ${all}`,
    (passed: number, all: number) => `${passed} of ${all} checks passed`,
  ],
  version: ['版本', 'Version'],
  stage: ['阶段', 'Stage'],
  heldUp: ['暂时无法继续', 'Held up'],
  since: ['自', 'since'],
  window: ['维护窗口', 'Window'],
  opens: ['窗口开始', 'Window opens'],
  down: ['用户停用时长', 'Users were off for'],
  downSince: ['用户停用始于', 'Users are off since'],
  back: ['回退原因', 'Rolled back because'],
  check: ['步骤或检查', 'Step or check'],
  verdict: ['结论', 'Verdict'],
  evidence: ['证据', 'Evidence'],
  rehearsed: ['升级与回退均已演练', 'Upgraded and taken back'],
  none: ['尚未开始', 'Nothing was done here yet'],
});

const stageOf = (site: Site): Site['stage'] | 'rollback' | undefined => {
  if (site.outcome !== undefined || site.state === 'planned') return undefined;
  return isGoingBack(site) ? 'rollback' : site.stage;
};

const HeldUp = ({ site: { heldUp } }: { site: Site }) => {
  const { lang } = useLang();
  if (!heldUp) return null;
  return (
    <Text size="xs" span display="block" mt={4} style={{ overflowWrap: 'anywhere' }}>
      {heldUpIn(lang === 'zh-CN' ? 'zh-CN' : 'en', heldUp)}
    </Text>
  );
};

/** What a site waits for, where that is no work of its own. */
const Waiting = ({ site: { state, blockers, window } }: { site: Site }) => {
  const w = useWords(said);
  const told = useFinding();
  const [blocker] = blockers;
  const isParked = state === 'waiting' || state === 'parked';
  const opensAt = isParked && window && Date.parse(window.from) > Date.now() ? window.from : undefined;
  if (!blocker && opensAt === undefined) return null;
  return (
    <Text size="xs" span mt={4} lineClamp={3} style={{ overflowWrap: 'anywhere' }}>
      {blocker ? told(blocker.reason) : w.opens} {opensAt === undefined ? null : <Instant at={opensAt} />}
    </Text>
  );
};

const Steps = ({ site }: { site: Site }) => {
  const w = useWords(said);
  const stages = useWords(siteStageWords);
  const nameOf = useNames();
  const told = useFinding();
  if (site.steps.length === 0) return <Text size="sm">{w.none}</Text>;
  return (
    <Table.ScrollContainer minWidth={420} scrollAreaProps={{ viewportProps: { tabIndex: 0 } }}>
      <Table fz="sm" verticalSpacing={4}>
        <Table.Thead>
          <Table.Tr>
            {[w.stage, w.check, w.verdict, w.evidence].map((name) => (
              <Table.Th key={name}>{name}</Table.Th>
            ))}
          </Table.Tr>
        </Table.Thead>
        <Table.Tbody>
          {site.steps.map(({ id, stage, verdict, evidence, at }) => (
            <Table.Tr key={`${stage} ${id} ${at}`}>
              <Table.Td>{stages[stage]}</Table.Td>
              <Table.Td translate="no">{id}</Table.Td>
              <Table.Td>{nameOf('verdict', verdict)}</Table.Td>
              <Table.Td style={{ overflowWrap: 'anywhere' }}>{told(evidence)}</Table.Td>
            </Table.Tr>
          ))}
        </Table.Tbody>
      </Table>
    </Table.ScrollContainer>
  );
};

const Whole = ({ no, id }: { no: string; id: string }) => {
  const w = useWords(said);
  const stages = useWords(siteStageWords);
  const names = useWords(siteCommandWords);
  const say = useWords(upgradeFormWords);
  const time = useWords(durationWords);
  const { can } = useMe();
  const give = useSiteCommand(no, id);
  const { data: site, error, refetch } = useQuery(siteQuery(no, id));
  if (error) return <Failed error={error} retry={() => void refetch()} />;
  if (!site) return <Loading />;
  const stage = stageOf(site);
  const forms = siteForms(say);
  return (
    <Stack>
      <Blockers blockers={site.blockers} accept={(body, key) => give('accept', body, key)} />
      <Facts
        rows={[
          [w.version, `${site.from} → ${site.to}`],
          [w.stage, stage && stages[stage]],
          [
            w.heldUp,
            site.heldUp && (
              <>
                <HeldUp site={site} />
                {w.since} <Instant at={site.heldUp.since} />
              </>
            ),
          ],
          [
            w.window,
            site.window && (
              <>
                <Instant at={site.window.from} /> – <Instant at={site.window.to} />
              </>
            ),
          ],
          [w.down, site.downtimeMs > 0 ? sayDuration(site.downtimeMs, time) : undefined],
          [w.downSince, site.downSince && <Instant at={site.downSince} />],
          [w.back, site.rollback?.reason],
        ]}
      />
      <Steps site={site} />
      {can('upgrade.operate') ? (
        <Group gap="xs">
          {offeredAt(site).map((name) => (
            <DialogButton
              key={name}
              label={names[name]}
              form={forms[name]}
              send={(body, key) => give(name, body, key)}
              changes={['upgrade', no]}
            />
          ))}
        </Group>
      ) : null}
    </Stack>
  );
};

export const SiteCard = ({ site }: { site: Site }) => {
  const w = useWords(said);
  const states = useWords(siteStateWords);
  const stages = useWords(siteStageWords);
  const nameOf = useNameOf();
  const [open, setOpen] = useState(false);
  const stage = stageOf(site);
  // There and back is what a rehearsal is for.
  const isRehearsed = site.outcome === 'rolled-back' && site.rollback?.cause === 'rehearsed';
  const name = nameOf('sites', site.site) ?? site.site;
  const gates = site.steps.filter(({ undoneAt }) => undoneAt === undefined);
  const passed = gates.filter(({ verdict }) => verdict === 'passed').length;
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
          >
            {isRehearsed ? w.rehearsed : states[site.state]}
          </Badge>
          {stage ? (
            <Text size="xs" span display="block" mt={4}>
              {stages[stage]}
            </Text>
          ) : null}
          <HeldUp site={site} />
          <Waiting site={site} />
          {stage && stage !== 'rollback' ? (
            <Progress
              component="span"
              display="block"
              mt={4}
              size="sm"
              value={(siteStages.indexOf(stage) * 100) / siteStages.length}
              aria-label={stages[stage]}
            />
          ) : null}
          {gates.length > 0 ? (
            <Text size="xs" c="dimmed" span display="block" mt={4}>
              {w.gates(passed, gates.length)}
            </Text>
          ) : null}
        </Card>
      </UnstyledButton>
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
