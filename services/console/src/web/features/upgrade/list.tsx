/** Every upgrade, the newest first, with how many of its sites are through. */
import { Badge, Group, Select, Stack } from '@mantine/core';
import { upgradeStates } from '@perennial/domain/upgrade/run/rules';
import { useQuery } from '@tanstack/react-query';
import { getRouteApi } from '@tanstack/react-router';
import { DataTable } from '../../parts/data-table.tsx';
import { Instant } from '../../parts/instant.tsx';
import { TextLink } from '../../parts/links.tsx';
import { useWords } from '../../words/lang.tsx';
import { flowColors, runStateWords } from '../../words/run.ts';
import { upgradePhaseWords } from '../../words/upgrade.ts';
import { words } from '../../words/words.ts';
import { upgradesQuery } from './queries.ts';

const said = words({
  no: ['编号', 'No.'],
  title: ['名称', 'Name'],
  release: ['版本', 'Release'],
  state: ['状态', 'State'],
  phase: ['阶段', 'Phase'],
  sites: ['已升级站点', 'Sites upgraded'],
  updated: ['更新时间', 'Changed'],
  all: ['全部状态', 'Every state'],
  none: ['没有升级任务', 'No upgrades'],
  how: [
    '工程师用 perennial upgrade plan 起草方案，再用 perennial upgrade start 启动。',
    'An engineer drafts a plan with perennial upgrade plan and starts it with perennial upgrade start.',
  ],
  next: ['更早的', 'Older'],
});

const { useSearch, useNavigate } = getRouteApi('/upgrades');

export const UpgradeList = () => {
  const w = useWords(said);
  const states = useWords(runStateWords);
  const phases = useWords(upgradePhaseWords);
  const { state, cursor } = useSearch();
  const navigate = useNavigate();
  const filter = { ...(state ? { state } : {}), ...(cursor ? { cursor } : {}) };
  const query = useQuery(upgradesQuery(filter));
  return (
    <Stack>
      <Group>
        <Select
          size="xs"
          aria-label={w.state}
          placeholder={w.all}
          clearable
          value={state ?? null}
          data={upgradeStates.map((one) => ({ value: one, label: states[one] }))}
          onChange={(chosen) => void navigate({ search: chosen === null ? {} : { state: chosen } })}
        />
      </Group>
      <DataTable
        query={query}
        keyOf={({ no }) => no}
        none={w.none}
        how={w.how}
        columns={[
          [
            w.no,
            ({ no }) => (
              <TextLink to="/upgrades/$no" params={{ no }} size="sm" fw={600} data-row>
                {no}
              </TextLink>
            ),
          ],
          [w.title, ({ title }) => title],
          [w.release, ({ release }) => `${release.product} ${release.version}`],
          [
            w.state,
            (run) => (
              <Badge size="sm" variant="light" color={flowColors[run.state]} tt="none">
                {states[run.state]}
              </Badge>
            ),
          ],
          [w.phase, ({ phase, outcome }) => (outcome === undefined ? phases[phase] : '–')],
          [w.sites, ({ sites }) => (sites.total === 0 ? '–' : `${sites.done} / ${sites.total}`)],
          [w.updated, ({ updatedAt }) => <Instant at={updatedAt} />],
        ]}
      />
      {query.data?.nextCursor ? (
        <TextLink to="/upgrades" search={{ ...filter, cursor: query.data.nextCursor }} size="sm">
          {w.next}
        </TextLink>
      ) : null}
    </Stack>
  );
};
