/** The list of upgrades. */

import { Badge, Group, Select, Stack } from '@mantine/core';
import { upgradeStates } from '@perennial/domain/delivery/upgrade/run/rules';
import { getRouteApi } from '@tanstack/react-router';
import { useNameOf } from '../../../api/directory.ts';
import { useT } from '../../../i18n/hooks.ts';
import { DataTable } from '../../../parts/data-table.tsx';
import { Instant } from '../../../parts/instant.tsx';
import { TextLink } from '../../../parts/links.tsx';
import { flowColors } from '../../../parts/run-colors.ts';
import { useUpgrades } from './queries.ts';

const { useSearch, useNavigate } = getRouteApi('/upgrades');

export const UpgradeList = () => {
  const nameOf = useNameOf();
  const t = useT();
  const { state } = useSearch();
  const navigate = useNavigate();
  const query = useUpgrades(state ? { state } : {});
  return (
    <Stack>
      <Group>
        <Select
          size="xs"
          aria-label={t('common.state')}
          placeholder={t('common.allStates')}
          clearable
          value={state ?? null}
          data={upgradeStates.map((one) => ({ value: one, label: t(`runState.${one}`) }))}
          onChange={(chosen) => void navigate({ search: chosen === null ? {} : { state: chosen } })}
        />
      </Group>
      <DataTable
        query={query}
        keyOf={({ no }) => no}
        none={t('upgradeList.empty')}
        how={t('upgradeList.emptyHint')}
        columns={[
          [
            t('common.number'),
            ({ no }) => (
              <TextLink to="/upgrades/$no" params={{ no }} size="sm" fw={600} data-row>
                {no}
              </TextLink>
            ),
          ],
          [t('common.name'), ({ title }) => title],
          [
            t('upgradeList.release'),
            ({ release }) => `${nameOf('products', release.product)} ${release.version}`,
          ],
          [
            t('common.state'),
            (run) => (
              <Badge size="sm" variant="light" color={flowColors[run.state]} tt="none">
                {t(`runState.${run.state}`)}
              </Badge>
            ),
          ],
          [
            t('common.phase'),
            ({ phase, outcome }) => (outcome === undefined ? t(`upgradePhase.${phase}`) : '–'),
          ],
          [
            t('upgradeList.sites'),
            ({ sites }) => (sites.total === 0 ? '–' : `${sites.done} / ${sites.total}`),
          ],
          [t('common.updated'), ({ updatedAt }) => <Instant at={updatedAt} />],
        ]}
      />
    </Stack>
  );
};
