/** One form for all that a site needs for upgrades. It ends with the agent's file. */

import { type ButtonProps, Text } from '@mantine/core';
import type { UpgradeSetup } from '@perennial/client/client';
import { isDatabaseUrl } from '@perennial/domain/delivery/site-data/database-url';
import { upgradeSetupMessages } from '@perennial/features/customers/upgrade-setup/messages';
import { withInstalled } from '@perennial/features/customers/upgrade-setup/rules';
import { useRef } from 'react';
import { useNameOf } from '../../../api/directory.ts';
import { useMessages } from '../../../i18n/hooks.ts';
import type { Json } from '../../../parts/form/bind.ts';
import { weekdayChoices } from '../../../parts/form/choices.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import { type Field, given, linesOf, type Values } from '../../../parts/form/fields.ts';
import { AgentFile, databaseField, enrolAgent, useConnectT } from '../../delivery/connect/index.ts';
import { createRow, freeId, updateRow, useRegisterContext } from '../register/index.ts';
import { productField } from './product-field.ts';

const half = true;
const quarter = true;

/** No site has this ID. */
const newSite = '+';

type Props = ButtonProps & { setup: UpgradeSetup; staging: boolean };

export const ConnectSite = ({ setup: { sites, customers, products }, staging, ...button }: Props) => {
  const [u, c, nameOf] = [useMessages(upgradeSetupMessages), useConnectT(), useNameOf()];
  const { t, s, locale, timeZone } = useRegisterContext();
  // If the agent is refused, the retry continues with the same site instead of adding a second one.
  const created = useRef<{ name?: string; id: string }>(undefined);
  const waiting = sites.filter((site) => !site.connected && site.staging === staging);
  const isNew = ({ site }: Values): boolean => site === newSite;
  const window: Field[] = [
    { kind: 'many', name: 'days', label: s('sites.windows'), choices: weekdayChoices(locale), half },
    { kind: 'line', name: 'from', label: s('field.start'), placeholder: '22:00', quarter },
    { kind: 'line', name: 'to', label: s('field.end'), placeholder: '04:00', quarter },
  ];
  const fields: Field[] = [
    {
      kind: 'pick',
      name: 'site',
      label: t('common.site'),
      choices: [
        ...waiting.map(({ id, name, customer }) => ({
          value: id,
          label: `${nameOf('customers', customer)} · ${name}`,
        })),
        { value: newSite, label: s('sites.add') },
      ],
      initially: waiting.length > 1 ? undefined : (waiting[0]?.id ?? newSite),
      when: () => waiting.length > 0,
    },
    {
      kind: 'line',
      name: 'name',
      label: u('ask.site'),
      initially: staging ? u('stagingName') : '',
      half,
      when: isNew,
    },
    {
      kind: 'entry',
      of: 'customers',
      name: 'customer',
      label: t('common.customer'),
      initially: customers.length === 1 ? customers[0]?.id : undefined,
      half,
      when: isNew,
    },
    productField(s('field.product'), products),
    { kind: 'line', name: 'version', label: u('ask.installed'), placeholder: '8.1', half },
    { kind: 'line', name: 'folder', label: u('ask.folder'), placeholder: '/srv/erp', half },
    { kind: 'line', name: 'url', label: u('ask.url'), placeholder: 'http://localhost:8080' },
    ...(staging ? [] : window),
    databaseField(c, 'owner', false),
    databaseField(c, 'reader', true),
  ];

  const send = async (values: Values): Promise<Json> => {
    const {
      site = '',
      name,
      customer,
      product = '',
      version = '',
      url,
      from,
      to,
      folder,
      owner,
      reader,
    } = given(values, ...Object.keys(values));
    if ([owner, reader].some((one) => one && !isDatabaseUrl(one))) throw new Error(u('invalidUrl'));
    const settings = {
      url,
      ...(!staging && { maintenance: { weekly: [{ days: linesOf(values.days), from, to }] } }),
    };
    const earlier = created.current?.name === name ? created.current?.id : undefined;
    const existing = isNew(values) ? earlier : site;
    const id = existing ?? freeId(name ?? '', staging ? 'staging' : 'site', sites);
    if (existing)
      await updateRow(
        'sites',
        id,
        (row) => ({ ...settings, installed: withInstalled(row, { product, version }) }),
        u('reason'),
      );
    else {
      const row = { ...settings, id, name, customer, timeZone, staging, installed: [{ product, version }] };
      await createRow('sites', row, s('field.idTaken', { id }));
      created.current = { name, id };
    }
    const config = await enrolAgent(id, { folder, owner, reader }, u('reason'));
    created.current = undefined;
    return config;
  };

  return (
    <DialogButton
      {...button}
      label={u(staging ? 'connectStaging' : 'connectSite')}
      submit={s('field.save')}
      intro={<Text size="sm">{u('connectHint')}</Text>}
      form={{ fields, bodyOf: (values) => values }}
      send={send}
      answer={(config, close) => (
        <AgentFile config={config} configFile={`${config.id}.agent.json`} onDone={close} />
      )}
      changes={[]}
    />
  );
};
