import { Group, Paper, Stack, Text } from '@mantine/core';
import type { MessageAttachment } from '@perennial/domain/desk/ticket/message/rules';
import { openingFiles } from '@perennial/domain/desk/ticket/message/rules';
import { customerMessages } from '@perennial/features/customers/customer/messages';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import { useState } from 'react';
import { postForm } from '../../../../api/client.ts';
import type { Directory } from '../../../../api/directory.ts';
import { useMe } from '../../../../api/me.ts';
import { queries } from '../../../../api/reporting.ts';
import { useMessages, useT } from '../../../../i18n/hooks.ts';
import { FieldsForm } from '../../../../parts/form/form.tsx';
import { PageTitle } from '../../../../parts/page-title.tsx';
import { Failed, Loading } from '../../../../parts/state.tsx';
import { SuggestedArticles } from '../../article/index.ts';
import { requestTypesQuery } from '../../automation/index.ts';
import { callerField } from '../caller-picker.tsx';
import { AttachButton, PendingFiles } from '../files/attach.tsx';
import fileClasses from '../files/files.module.css';
import { useUploads, withFile } from '../files/use-uploads.ts';
import { newTicketForm } from './form.ts';
import { LevelPreview } from './level-preview.tsx';

const onlyOne = <T,>(all: readonly T[]): T | undefined => (all.length === 1 ? all[0] : undefined);

/** The same defaults as for a mail that names no site or module. */
const defaultsIn =
  ({ customers, sites, modules }: Directory) =>
  (chosen: string | undefined) => {
    const usual = customers[0]?.ticketDefaults;
    const site =
      sites.find(({ id }) => id === (chosen || usual?.site)) ??
      sites.find(({ staging }) => !staging) ??
      sites[0];
    const offered = site?.modules.length ? site.modules : modules.map(({ id }) => id);
    return { site: site?.id, module: offered.find((id) => id === usual?.module) ?? offered[0] };
  };

export const NewTicketPage = () => {
  const t = useT();
  const s = useMessages(customerMessages);
  const { name, email, phone, customer, can } = useMe();
  const navigate = useNavigate();
  const client = useQueryClient();
  const { data: directory, error } = useQuery(queries.tickets.directory.queryOptions());
  const types = useQuery(requestTypesQuery);
  const [files, setFiles] = useState<MessageAttachment[]>([]);
  const uploads = useUploads(files.length, (file) => setFiles((all) => withFile(all, file)));
  if (!directory) return error ? <Failed error={error} /> : <Loading />;
  // If the request types fail to load, a general ticket can still be opened.
  if (types.isPending) return <Loading />;
  const production = customer === undefined ? [] : directory.sites.filter(({ staging }) => !staging);
  const site = onlyOne(directory.sites) ?? onlyOne(production);
  const form = newTicketForm(t, {
    requester: can('command:updates') ? undefined : { name, email, phone },
    caller: callerField(),
    ...(customer !== undefined && {
      short: {
        more: s('ticket.more'),
        hasFiles: files.length + uploads.pending > 0,
        defaults: defaultsIn(directory),
      },
    }),
    types: types.data?.filter(({ active }) => active),
    site: site?.id,
    module: onlyOne(site?.modules ?? []) ?? onlyOne(directory.modules)?.id,
    suggest: (text) => <SuggestedArticles text={text} />,
    preview: (values) => <LevelPreview values={values} />,
    files: (
      <Stack gap="xs">
        <Group gap="xs">
          <AttachButton uploads={uploads} variant="default" />
          <Text size="xs" c="dimmed">
            {t('files.hint')}
          </Text>
        </Group>
        <PendingFiles files={files} uploads={uploads} onChange={setFiles} />
      </Stack>
    ),
  });
  const send = async (body: object, key: string) => {
    if (uploads.pending > 0) throw new Error(t('files.wait'));
    return postForm('/v1/tickets', { body: { ...body, ...openingFiles(files) }, idempotencyKey: key });
  };
  return (
    <Stack maw={760} mx="auto">
      <PageTitle title={t('page.newTicket')} />
      <Paper withBorder p="lg" radius="lg" className={fileClasses.dropTarget} {...uploads.target}>
        <FieldsForm
          form={form}
          button={t('newTicket.submit')}
          send={send}
          onDone={({ no }) => {
            void client.invalidateQueries({ queryKey: queries.tickets.pathKey() });
            void navigate({ to: '/tickets/$no', params: { no } });
          }}
        />
      </Paper>
    </Stack>
  );
};
