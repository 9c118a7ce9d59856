/** The improvement actions of a contract. */

import { Group, Text } from '@mantine/core';
import { improvement } from '@perennial/domain/contracts/improvement/record';
import { useQuery } from '@tanstack/react-query';
import { useNameOf } from '../../../api/directory.ts';
import { useMe } from '../../../api/me.ts';
import { useT } from '../../../i18n/hooks.ts';
import { Rows, Section } from '../../../parts/report-table.tsx';
import { Failed, Loading } from '../../../parts/state.tsx';
import { AddRecord, StateBadge, UpdateRecord } from '../../platform/record/index.ts';
import { useReportT } from './format.ts';
import { actionsQuery } from './queries.ts';

export const Actions = ({ contract }: { contract: string }) => {
  const t = useT();
  const tReport = useReportT();
  const nameOf = useNameOf();
  const { can } = useMe();
  const { data, error, refetch } = useQuery(actionsQuery(contract));
  const mayWrite = can('improvement.write');
  if (error) return <Failed error={error} retry={() => void refetch()} />;
  if (!data) return <Loading />;
  return (
    <Section title={tReport('actions')}>
      <Rows
        headings={[
          ...(['no', 'action', 'owner', 'dueOn', 'state'] as const).map((code) => tReport(code)),
          '',
        ]}
        none={t('reportImprovement.empty')}
        rows={data.map((action) => ({
          key: action.no,
          cells: [
            action.no,
            <div key="what">
              {action.what}
              <Text size="xs" c="dimmed">
                {action.because}
              </Text>
            </div>,
            nameOf('people', action.owner),
            action.dueOn,
            <div key="state">
              <StateBadge type={improvement} record={action} />
              <Text size="xs" c="dimmed">
                {action.outcome}
              </Text>
            </div>,
            <UpdateRecord key="update" type={improvement} record={action} size="compact-xs" />,
          ],
        }))}
      />
      {mayWrite ? (
        <Group>
          <AddRecord type={improvement} preset={{ contract }} label={t('reportImprovement.add')} />
        </Group>
      ) : null}
    </Section>
  );
};
