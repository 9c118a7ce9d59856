/** The two ways to reach a site: through its agent, or directly. */
import { type ButtonProps, Text } from '@mantine/core';
import { absentEtag } from '@perennial/domain/platform/version/rules';
import type { ConnectTranslate } from '@perennial/messages/delivery/connect';
import { api, postForm } from '../../../api/client.ts';
import { bind, type Json, setAt, valueAt } from '../../../parts/form/bind.ts';
import { choicesOf } from '../../../parts/form/choices.ts';
import { assignments, commaList } from '../../../parts/form/codecs.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import type { Field } from '../../../parts/form/fields.ts';
import { freeId, useRegisterContext } from '../../customers/register/index.ts';
import { AgentFile, databaseField, enrolAgent, requireDatabaseUrls } from './agent.tsx';
import { type SiteProps, useConnectT, useSiteEditor } from './step.tsx';

const variablesField = (c: ConnectTranslate, name: string): Field => ({
  kind: 'script',
  name,
  label: c('variables'),
  sensitive: true,
  hint: c('variablesHint'),
  codec: assignments('\n', /\n/),
  optional: true,
});

export const EnrolAgent = ({ site, ...button }: SiteProps & ButtonProps) => {
  const [c, { s }] = [useConnectT(), useRegisterContext()];
  const { fieldsNamed, save, edits } = useSiteEditor(site);
  const fields: Field[] = [
    ...fieldsNamed(/^url$/),
    { kind: 'line', name: 'folder', label: s('sites.folder'), placeholder: '/srv/erp', half: true },
    { ...databaseField(c, 'reader', true), hint: c('agentReaderHint') },
    databaseField(c, 'owner', true),
    variablesField(c, 'env'),
    {
      kind: 'line',
      name: 'databases',
      label: c('databases'),
      hint: c('databasesHint'),
      codec: commaList,
      optional: true,
    },
  ];
  const enrol = async ({ url, ...settings }: Json, _key: string, ifMatch: string): Promise<Json> => {
    requireDatabaseUrls(c, settings.owner, settings.reader);
    // The key is returned only once, so an invalid URL must be refused before it is made.
    await save({ ...site, url }, ifMatch);
    return enrolAgent(site.id, settings, c('reason'));
  };
  return (
    <DialogButton
      {...button}
      label={c('enrol')}
      intro={<Text size="sm">{c('enrolHint')}</Text>}
      form={bind(fields, { url: site.url })}
      send={enrol}
      edits={edits}
      answer={(config, close) => <AgentFile config={config} onDone={close} />}
      changes={[]}
    />
  );
};

/** A new value gets a new name, because a secret that exists may serve other sites and plans. */
const unusedName = (site: string, purpose: string, taken: readonly { name: string }[]): string => {
  const ids = taken.map(({ name }) => ({ id: name.toLowerCase().replaceAll('_', '-') }));
  return freeId(`${purpose} ${site}`, purpose, ids).toUpperCase().replaceAll('-', '_');
};

export const ConnectDirectly = ({ site, ...button }: SiteProps & ButtonProps) => {
  const [c, { s }] = [useConnectT(), useRegisterContext()];
  const { fieldsNamed, save, edits } = useSiteEditor(site);
  const target = site.target?.kind === 'agent' ? undefined : site.target;
  const fields: Field[] = [
    ...fieldsNamed(/^url$/),
    databaseField(c, 'reader', site.readOnlyConnection !== undefined),
    databaseField(c, 'owner', true),
    { kind: 'heading', name: 'commands', label: c('commands'), hint: c('commandsHint') },
    {
      kind: 'pick',
      name: 'target.kind',
      label: s('sites.target'),
      choices: choicesOf(['script', 'compose'], (kind) => s(`sites.target.${kind}`)),
      optional: true,
    },
    ...fieldsNamed(/^target\.(project|folder|ssh\.(host|port|user|hostKey))$/),
    {
      kind: 'script',
      name: 'sshKey',
      sensitive: true,
      label: s('sites.sshKey'),
      optional: target?.ssh !== undefined,
      when: (values) => Boolean(values['target.kind'] && values['target.ssh.host']),
    },
    { ...variablesField(c, 'target.env'), when: (values) => Boolean(values['target.kind']) },
  ];
  const connect = async (
    { owner, reader, sshKey, ...edited }: Json,
    _key: string,
    ifMatch: string,
  ): Promise<void> => {
    requireDatabaseUrls(c, owner, reader);
    const { items } = await api.get('/v1/secrets');
    const secrets = [
      { field: 'connection', name: unusedName(site.id, 'db', items), value: owner },
      { field: 'readOnlyConnection', name: unusedName(site.id, 'read', items), value: reader },
      { field: 'target.ssh.key', name: unusedName(site.id, 'ssh', items), value: sshKey && `${sshKey}\n` },
    ].filter(({ value }) => value !== undefined);
    const row = valueAt(edited, 'target.ssh.host') ? edited : setAt(edited, 'target.ssh', undefined);
    // The site comes first: if it is refused, no unused secret is left behind.
    await save(
      secrets.reduce((next, { field, name }) => setAt(next, field, `secret:${name}`), row),
      ifMatch,
    );
    for (const { name, value } of secrets)
      await postForm('/v1/secrets', { body: { name, value }, ifMatch: absentEtag });
  };
  return (
    <DialogButton
      {...button}
      label={c('direct')}
      submit={s('field.save')}
      intro={<Text size="sm">{c('directHint')}</Text>}
      form={bind(fields, { ...site, target, checkAgent: undefined })}
      send={connect}
      edits={edits}
      changes={[]}
    />
  );
};
