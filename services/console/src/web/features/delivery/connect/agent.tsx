/** Enrols a site's agent, and offers its file. */

import { Anchor, Button, Code, Group, List, Stack, Text } from '@mantine/core';
import { isDatabaseUrl } from '@perennial/domain/delivery/site-data/database-url';
import type { ConnectTranslate } from '@perennial/messages/delivery/connect';
import { useState } from 'react';
import { api, postForm } from '../../../api/client.ts';
import { useLocale } from '../../../i18n/hooks.ts';
import { download } from '../../../parts/download.ts';
import type { Json } from '../../../parts/form/bind.ts';
import type { Field } from '../../../parts/form/fields.ts';
import { freeId, updateRow, useRegisterContext } from '../../customers/register/index.ts';
import { useConnectT } from './step.tsx';

const programFile = 'perennial-site-agent.mjs';
const installAnchors = { 'en': 'the-site-agent', 'zh-CN': '站点代理' };

export const databaseField = (c: ConnectTranslate, role: 'owner' | 'reader', optional: boolean): Field => ({
  kind: 'secret',
  name: role,
  label: c(role),
  hint: c(`${role}Hint`),
  placeholder: `mysql://${role}:…@10.0.0.5/erp · postgresql://…`,
  optional,
});

/** Must run before the site is saved, or the site would name a secret that is then refused. */
export const requireDatabaseUrls = (c: ConnectTranslate, ...urls: unknown[]): void => {
  if (urls.some((url) => typeof url === 'string' && !isDatabaseUrl(url))) throw new Error(c('invalidUrl'));
};

/** Returns the content of the agent's file. The database's URLs and the variables are not sent to the server. */
export const enrolAgent = async (
  site: string,
  { folder, databases, owner, reader, env }: Json,
  reason: string,
): Promise<Json> => {
  const id = freeId(site, 'agent', (await api.get('/v1/agents')).items);
  const { config } = await postForm('/v1/agents', { body: { id, site, folder, databases } });
  await updateRow('sites', site, () => ({ target: { kind: 'agent', id }, checkAgent: id }), reason);
  return { ...config, env, secrets: { DATABASE_URL: owner }, checks: { database: reader } };
};

type Props = { config: Json; configFile?: string; onDone: () => void };

export const AgentFile = ({ config, configFile = 'agent.json', onDone }: Props) => {
  const [c, { s }] = [useConnectT(), useRegisterContext()];
  const locale = useLocale();
  const [isSaved, setSaved] = useState(false);
  const isWindows = !String(config.folder).startsWith('/');
  const guide = isWindows ? 'delivery/windows-sites' : `operate/deployment-systemd#${installAnchors[locale]}`;
  const save = (): void => {
    download(configFile, JSON.stringify(config, null, 2), 'application/json');
    setSaved(true);
  };
  return (
    <Stack>
      <Text size="sm" role="status">
        {c('configOnce')}
      </Text>
      <List type="ordered" size="sm" spacing="xs">
        <List.Item>{c('install.get', { program: programFile })}</List.Item>
        <List.Item>{c(isWindows ? 'install.copyWindows' : 'install.copy')}</List.Item>
        <List.Item>{c('install.start')}</List.Item>
      </List>
      <Code block>{`${isWindows ? '' : `chmod 600 ${configFile}\n`}node ${programFile} ${configFile}`}</Code>
      {/* In a new tab, because leaving this page would lose the key. */}
      <Anchor href={`/manual/${guide}`} target="_blank" size="sm">
        {c('install.service')}
      </Anchor>
      {config.databases ? (
        <Text size="sm">{c('configMigration', { suffix: `?agent=${config.id}` })}</Text>
      ) : null}
      <Group justify="flex-end">
        <Button variant={isSaved ? 'default' : 'filled'} onClick={save}>
          {c('download')}
        </Button>
        <Button disabled={!isSaved} onClick={onDone}>
          {s('field.done')}
        </Button>
      </Group>
    </Stack>
  );
};
