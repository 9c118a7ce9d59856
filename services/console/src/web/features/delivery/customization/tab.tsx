import { Group, Stack } from '@mantine/core';
import { riskClasses } from '@perennial/domain/delivery/change/rules';
import { accountMessages } from '@perennial/features/billing/statement/messages';
import {
  customizationMessages,
  customizationPages,
} from '@perennial/features/delivery/customization/messages';
import { IconPuzzle } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import { api, postForm } from '../../../api/client.ts';
import { useNameOf } from '../../../api/directory.ts';
import { useMe } from '../../../api/me.ts';
import { fetchAllPages } from '../../../api/paging.ts';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { bind } from '../../../parts/form/bind.ts';
import { choicesOf } from '../../../parts/form/choices.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import type { FieldOf } from '../../../parts/form/fields.ts';
import { useMoney } from '../../../parts/money.ts';
import { Rows } from '../../../parts/report-table.tsx';
import { Empty, Failed, Loading } from '../../../parts/state.tsx';
import { SubjectLink } from '../../../parts/subject-link.tsx';
import { CustomizationState } from './badge.tsx';

const Request = () => {
  const s = useMessages(customizationPages);
  const r = useMessages(customizationMessages);
  const navigate = useNavigate();
  const fields: FieldOf<'/v1/customizations'>[] = [
    { kind: 'entry', of: 'sites', name: 'site', label: r('site') },
    { kind: 'line', name: 'title', label: s('titleField') },
    { kind: 'text', name: 'description', label: s('description') },
  ];
  return (
    <DialogButton
      variant="filled"
      start="customization"
      label={s('request')}
      form={bind(fields, undefined)}
      send={async (body) => {
        const { no } = await postForm('/v1/customizations', { body });
        await navigate({ to: '/customizations/$no', params: { no } });
      }}
      changes={['customizations']}
    />
  );
};

const ProtocolChange = () => {
  const s = useMessages(customizationPages);
  const r = useMessages(customizationMessages);
  const [nameOf, t] = [useNameOf(), useT()];
  const kinds = choicesOf(['MES', 'LIMS', 'CRM', 'WMS', 'PLM', 'QMS', 'OA', 'UDI']);
  const fields: FieldOf<'/v1/interface-changes'>[] = [
    { kind: 'pick', name: 'kind', label: s('protocol.kind'), choices: kinds, half: true },
    { kind: 'line', name: 'version', label: s('protocol.version'), half: true },
    {
      kind: 'pick',
      name: 'risk',
      label: s('protocol.risk'),
      choices: choicesOf(riskClasses, (risk) => t(`riskClass.${risk}`)),
    },
    { kind: 'line', name: 'reason', label: s('reason') },
    { kind: 'text', name: 'impact', label: s('protocol.impact') },
    { kind: 'text', name: 'rollbackPlan', label: s('protocol.rollback') },
  ];
  return (
    <DialogButton
      label={s('protocol')}
      intro={s('protocol.about')}
      form={bind(fields, undefined)}
      send={(body, idempotencyKey) => postForm('/v1/interface-changes', { body, idempotencyKey })}
      answer={({ items }) => (
        <Rows
          headings={[s('no'), r('sites')]}
          none=""
          rows={items.map(({ no, sites }) => ({
            key: no,
            cells: [
              <SubjectLink key="no" type="change" id={no} />,
              sites.map((site) => nameOf('sites', site)).join(', '),
            ],
          }))}
        />
      )}
      changes={[]}
    />
  );
};

export const CustomizationsTab = () => {
  const s = useMessages(customizationPages);
  const r = useMessages(customizationMessages);
  const [nameOf, { can }] = [useNameOf(), useMe()];
  const [a, money] = [useMessages(accountMessages), useMoney()];
  const { data, error } = useQuery({
    queryKey: ['customizations'],
    queryFn: ({ signal }) => fetchAllPages((query) => api.get('/v1/customizations', { query, signal })),
    staleTime: 0,
  });
  if (!data) return error ? <Failed error={error} /> : <Loading />;
  return (
    <Stack>
      <Group justify="flex-end" gap="xs">
        {can('change.write') ? <ProtocolChange /> : null}
        {can('customization.request') ? <Request /> : null}
      </Group>
      {data.length === 0 ? (
        <Empty title={s('customizations.empty')} icon={IconPuzzle}>
          {s('customizations.emptyHint')}
        </Empty>
      ) : (
        <Rows
          headings={[s('no'), s('titleField'), r('site'), s('state'), s('hours'), a('price'), s('deliverBy')]}
          none=""
          minWidth={720}
          rows={data.map(({ no, title, site, state, estimate, delivery }) => ({
            key: no,
            cells: [
              <SubjectLink key="no" type="customization" id={no} />,
              title,
              nameOf('sites', site),
              <CustomizationState key="state" state={state} />,
              (delivery ?? estimate)?.hours,
              estimate?.currency && money(estimate.price ?? 0, estimate.currency),
              estimate?.dueOn,
            ],
          }))}
        />
      )}
    </Stack>
  );
};
