/** Which version each customer is to have, and from when. */
import { Group } from '@mantine/core';
import { planFormMessages } from '@perennial/messages/delivery/plan-form';
import { useQuery } from '@tanstack/react-query';
import { api, reasonHeader } from '../../../api/client.ts';
import { useMe } from '../../../api/me.ts';
import { useLocalized, useMessages } from '../../../i18n/hooks.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import type { Codec, Field } from '../../../parts/form/fields.ts';
import { Rows, Section } from '../../../parts/report-table.tsx';
import { Failed, Loading } from '../../../parts/state.tsx';
import { AddRow, EditRow, rowsQuery, useRegisterContext } from '../../customers/register/index.ts';
import { fleetQuery } from './queries.ts';

const half = true;

export const VersionPlan = () => {
  const { t, s, nameOf } = useRegisterContext();
  const [p, localized] = [useMessages(planFormMessages), useLocalized()];
  const mayWrite = useMe().can('register.write');
  const { data, error } = useQuery(rowsQuery('version-plans'));
  const fleet = useQuery(fleetQuery);
  if (!data || fleet.isPending) return error ? <Failed error={error} /> : <Loading />;
  const [product] = (fleet.data ?? []).map((one) => one.product);
  const note: Codec = {
    read: (value) => localized(Object(value)),
    write: (text) => ({ zh: text, en: text }),
  };
  const fields: Field[] = [
    { kind: 'entry', of: 'customers', name: 'customer', label: t('common.customer'), half },
    {
      kind: 'entry',
      of: 'sites',
      name: 'site',
      label: t('common.site'),
      hint: p('allSitesHint'),
      optional: true,
      half,
    },
    { kind: 'line', name: 'product', label: s('field.product'), initially: product, quarter: true },
    { kind: 'line', name: 'version', label: t('common.version'), quarter: true },
    { kind: 'date', name: 'on', label: p('plannedOn'), half },
    { kind: 'line', name: 'note', label: t('common.note'), codec: note, optional: true },
  ];
  const editor = { register: 'version-plans', singular: 'version-plan', fields } as const;
  const rows = data.items
    .toSorted((a, b) => b.on.localeCompare(a.on))
    .map((row) => {
      const name = `${row.product} ${row.version}`;
      const actions = (
        <Group key="actions" gap={4} wrap="nowrap">
          <EditRow editor={editor} row={row} name={name} miw="max-content" />
          <DialogButton
            label={s('field.delete')}
            aria-label={`${s('field.delete')}: ${name}`}
            miw="max-content"
            form={{
              fields: [{ kind: 'line', name: 'reason', label: t('common.reason') }],
              bodyOf: ({ reason }) => reasonHeader(reason),
            }}
            send={(headers) =>
              api.delete('/v1/registers/{name}/{id}', {
                params: { name: 'version-plans', id: row.id },
                headers,
              })
            }
            changes={[]}
          />
        </Group>
      );
      const cells = [
        row.on,
        nameOf('customers', row.customer),
        nameOf('sites', row.site) ?? p('allSites'),
        name,
        row.note && localized(row.note),
      ];
      return { key: row.id, cells: mayWrite ? [...cells, actions] : cells };
    });
  return (
    <Section
      title={p('versionPlan')}
      actions={mayWrite ? <AddRow editor={editor} label={p('addVersion')} start="version-plan" /> : null}
    >
      <Rows
        none={p('noVersions')}
        minWidth={720}
        rows={rows}
        headings={[
          p('plannedOn'),
          t('common.customer'),
          t('common.site'),
          t('common.version'),
          t('common.note'),
          ...(mayWrite ? [t('common.actions')] : []),
        ]}
      />
    </Section>
  );
};
