/** The list of migrations. */

import { Anchor, Badge, Select, Stack, Text } from '@mantine/core';
import { showsRehearsal } from '@perennial/domain/delivery/migration/run/load/rules';
import { runStates } from '@perennial/domain/delivery/migration/run/rules';
import { IconPlus } from '@tabler/icons-react';
import { getRouteApi, Link } from '@tanstack/react-router';
import { useNameOf } from '../../../api/directory.ts';
import { useMe } from '../../../api/me.ts';
import { useT } from '../../../i18n/hooks.ts';
import { DataTable } from '../../../parts/data-table.tsx';
import { Instant } from '../../../parts/instant.tsx';
import { ButtonLink } from '../../../parts/links.tsx';
import { PageTitle } from '../../../parts/page-title.tsx';
import { flowColors } from '../../../parts/run-colors.ts';
import { type Migration, useMigrations } from './queries.ts';

const { useSearch, useNavigate } = getRouteApi('/migrations');

const verified = ({ tables }: Migration): string =>
  tables.length === 0
    ? '–'
    : `${tables.filter(({ state }) => state === 'verified' || state === 'sealed').length} / ${tables.length}`;

export const MigrationsPage = () => {
  const t = useT();
  const { can } = useMe();
  const search = useSearch();
  const navigate = useNavigate();
  const nameOf = useNameOf();
  const query = useMigrations(search);
  return (
    <Stack>
      <PageTitle
        title={t('page.migrations')}
        actions={
          <>
            <Select
              aria-label={t('common.state')}
              placeholder={t('common.allStates')}
              size="xs"
              clearable
              value={search.state ?? null}
              data={runStates.map((state) => ({ value: state, label: t(`runState.${state}`) }))}
              onChange={(state) => {
                const { state: _, ...rest } = search;
                void navigate({ search: state === null ? rest : { ...rest, state } });
              }}
            />
            {can('migration.plan') ? (
              <ButtonLink to="/migrations/new" size="xs" leftSection={<IconPlus size={16} stroke={1.75} />}>
                {t('launch.migration')}
              </ButtonLink>
            ) : null}
          </>
        }
      />
      <DataTable
        query={query}
        keyOf={({ no }) => no}
        none={t('migrationList.empty')}
        how={t('migrationList.emptyHint')}
        minWidth={720}
        columns={[
          [
            t('common.number'),
            ({ no }) => (
              <Anchor component={Link} to={`/migrations/${no}`} size="sm" fw={600} data-row data-whole>
                {no}
              </Anchor>
            ),
          ],
          [
            t('common.name'),
            ({ title }) => (
              <Text size="sm" lineClamp={1} title={title} miw={160}>
                {title}
              </Text>
            ),
          ],
          [
            t('common.state'),
            ({ state, abort }) => (
              <Badge size="sm" variant="light" color={flowColors[state]} tt="none">
                {t(abort?.keepsRows ? 'migration.reloaded' : `runState.${state}`)}
              </Badge>
            ),
          ],
          [
            t('common.phase'),
            ({ outcome, phase }) => (outcome === undefined ? t(`migrationPhase.${phase}`) : '–'),
          ],
          [
            t('migrationList.tables'),
            (run) =>
              showsRehearsal(run) ? t('migration.inRehearsal', { text: verified(run) }) : verified(run),
          ],
          [t('common.customer'), ({ customer }) => nameOf('customers', customer)],
          [t('common.site'), ({ site }) => nameOf('sites', site)],
          [t('common.updated'), ({ updatedAt }) => <Instant at={updatedAt} />],
        ]}
      />
    </Stack>
  );
};
