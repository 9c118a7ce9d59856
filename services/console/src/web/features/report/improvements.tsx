/** The improvement actions of a contract. */

import { Badge, Group, Text } from '@mantine/core';
import { improvementStates } from '@perennial/domain/improvement/rules';
import { useQuery } from '@tanstack/react-query';
import { postForm } from '../../api/client.ts';
import { useNameOf } from '../../api/directory.ts';
import { useMe } from '../../api/me.ts';
import { useT } from '../../i18n/hooks.ts';
import { DialogButton } from '../../parts/form/dialog-button.tsx';
import { given } from '../../parts/form/fields.ts';
import { Rows, Section } from '../../parts/report-table.tsx';
import { Failed, Loading } from '../../parts/state.tsx';
import { useReportT } from './format.ts';
import { type Action, actionsQuery } from './queries.ts';

const Add = ({ contract }: { contract: string }) => {
  const t = useT();
  const tReport = useReportT();
  return (
    <DialogButton
      label={t('reportImprovement.add')}
      form={{
        fields: [
          { kind: 'text', name: 'what', label: tReport('action') },
          { kind: 'line', name: 'because', label: t('reportImprovement.finding'), optional: true },
          { kind: 'entry', of: 'people', name: 'owner', label: tReport('owner'), half: true },
          { kind: 'date', name: 'dueOn', label: tReport('dueOn'), half: true },
        ],
        bodyOf: (values) => ({ contract, ...given(values, 'what', 'because', 'owner', 'dueOn') }),
      }}
      send={(body, key) => postForm('/v1/improvements', { body, idempotencyKey: key })}
      changes={actionsQuery(contract).queryKey}
    />
  );
};

const Change = ({ action: { no, contract, owner, dueOn, state } }: { action: Action }) => {
  const t = useT();
  const tReport = useReportT();
  return (
    <DialogButton
      label={t('reportImprovement.update')}
      size="compact-xs"
      aria-label={`${t('reportImprovement.update')}: ${no}`}
      form={{
        fields: [
          {
            ...{ kind: 'choice', name: 'state', label: tReport('state'), initially: state },
            choices: improvementStates.map((value) => ({
              value,
              label: tReport(`improvementState.${value}`),
            })),
          },
          {
            kind: 'entry',
            of: 'people',
            name: 'owner',
            label: tReport('owner'),
            initially: owner,
            half: true,
          },
          { kind: 'date', name: 'dueOn', label: tReport('dueOn'), initially: dueOn, half: true },
          { kind: 'text', name: 'reason', label: t('reportImprovement.outcome') },
        ],
        bodyOf: (values) => given(values, 'state', 'owner', 'dueOn', 'reason'),
      }}
      send={(body, key) => postForm('/v1/improvements/{no}', { params: { no }, body, idempotencyKey: key })}
      changes={actionsQuery(contract).queryKey}
    />
  );
};

const State = ({ action: { state, overdue, outcome } }: { action: Action }) => {
  const tReport = useReportT();
  const color = overdue ? 'red' : state === 'done' ? 'teal' : 'gray';
  return (
    <>
      <Badge variant="light" color={color} tt="none">
        {tReport(overdue ? 'overdue' : `improvementState.${state}`)}
      </Badge>
      {outcome === undefined ? null : (
        <Text size="xs" c="dimmed">
          {outcome}
        </Text>
      )}
    </>
  );
};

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
            <State key="state" action={action} />,
            mayWrite ? <Change key="change" action={action} /> : null,
          ],
        }))}
      />
      {mayWrite ? (
        <Group>
          <Add contract={contract} />
        </Group>
      ) : null}
    </Section>
  );
};
