/** Manages the vendor's saved replies. */
import { Badge, Button, Card, Group, SimpleGrid, Stack, Text, Title } from '@mantine/core';
import type { SavedReply } from '@perennial/client/client';
import { replyVariables, unknownVariables } from '@perennial/domain/desk/saved-reply/fill';
import { automationPages } from '@perennial/features/desk/automation/messages';
import { IconMessageBolt } from '@tabler/icons-react';
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { type BodyName, fetchEtag, postForm } from '../../../api/client.ts';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { choicesOf } from '../../../parts/form/choices.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import { given } from '../../../parts/form/fields.ts';
import { Empty, Failed, Loading } from '../../../parts/state.tsx';
import { TabHead } from './definitions.tsx';
import { MacroActions } from './macro-actions.tsx';
import { savedRepliesQuery } from './queries.ts';

const changes = ['saved-replies'];

/** Adds a reply, or edits this one. */
const EditButton = ({ reply }: { reply?: SavedReply }) => {
  const t = useT();
  const s = useMessages(automationPages);
  const variables = replyVariables.map((name) => `{{${name}}} ${t(`replyVariable.${name}`)}`).join(' · ');
  const send = async (
    body: Partial<Record<BodyName<'/v1/saved-replies'>, string>>,
    _key: string,
    ifMatch: string,
  ) => {
    const unknown = unknownVariables(body.text ?? '');
    if (unknown.length > 0) throw new Error(t('savedReply.unknownVariables', { names: unknown.join(', ') }));
    return reply
      ? postForm('/v1/saved-replies/{no}', {
          params: { no: reply.no },
          ifMatch,
          body: { action: null, assignee: null, tags: null, ...body, reason: t('savedReply.edited') },
        })
      : postForm('/v1/saved-replies', { body });
  };
  return (
    <DialogButton
      label={reply ? t('savedReply.edit') : t('savedReply.add')}
      submit={t('savedReply.save')}
      variant={reply ? 'default' : 'filled'}
      form={{
        fields: [
          { kind: 'line', name: 'title', label: t('common.name'), initially: reply?.title },
          {
            kind: 'text',
            name: 'text',
            label: t('ticketForm.message'),
            initially: reply?.text,
            hint: t('savedReply.variables', { variables }),
          },
          {
            kind: 'choice',
            name: 'action',
            label: s('macro.after'),
            choices: choicesOf(['none', 'answer', 'hold'], (one) => s(`macro.${one}`)),
            initially: reply?.action ?? 'none',
          },
          {
            kind: 'entry',
            of: 'people',
            assignable: true,
            name: 'assignee',
            label: s('assignTo'),
            initially: reply?.assignee,
            optional: true,
            half: true,
          },
          {
            kind: 'line',
            name: 'tags',
            label: s('addTags'),
            hint: s('commas'),
            initially: reply?.tags,
            optional: true,
            half: true,
          },
        ],
        bodyOf: (values) =>
          given(
            values,
            'title',
            'text',
            'assignee',
            'tags',
            ...(values.action === 'none' ? [] : (['action'] as const)),
          ),
      }}
      send={send}
      edits={reply && `saved-reply/${reply.no}`}
      changes={changes}
    />
  );
};

const ReplyCard = ({ reply }: { reply: SavedReply }) => {
  const t = useT();
  const client = useQueryClient();
  const isActive = reply.state === 'active';
  const label = isActive ? t('savedReply.retire') : t('savedReply.restore');
  const { mutate, isPending, error } = useMutation({
    mutationFn: async () =>
      postForm('/v1/saved-replies/{no}', {
        params: { no: reply.no },
        ifMatch: await fetchEtag(`saved-reply/${reply.no}`),
        body: { state: isActive ? 'retired' : 'active', reason: label },
      }),
    onSuccess: () => client.invalidateQueries({ queryKey: changes }),
  });
  return (
    <Card
      withBorder
      radius="lg"
      component="article"
      aria-label={reply.title}
      style={{ gap: 8, overflowWrap: 'anywhere' }}
    >
      <Group gap="xs">
        <Title order={2} size="h5" translate="no">
          {reply.title}
        </Title>
        {isActive ? null : (
          <Badge size="sm" variant="light" color="gray">
            {t('savedReply.retired')}
          </Badge>
        )}
      </Group>
      <Text size="sm" c="dimmed" lineClamp={5} translate="no" style={{ whiteSpace: 'pre-wrap' }}>
        {reply.text}
      </Text>
      <MacroActions reply={reply} />
      <Group gap="xs" mt="auto">
        <EditButton reply={reply} />
        <Button size="xs" variant="subtle" loading={isPending} onClick={() => mutate()}>
          {label}
        </Button>
      </Group>
      {error ? <Failed error={error} /> : null}
    </Card>
  );
};

export const SavedReplies = () => {
  const s = useMessages(automationPages);
  const t = useT();
  const { data, error, refetch } = useQuery(savedRepliesQuery);
  if (!data) return error ? <Failed error={error} retry={() => void refetch()} /> : <Loading />;
  return (
    <Stack>
      <TabHead intro={s('macro.intro')}>
        <EditButton />
      </TabHead>
      {data.length === 0 ? (
        <Empty icon={IconMessageBolt} title={t('savedReply.empty')}>
          {t('savedReply.emptyHint')}
        </Empty>
      ) : null}
      <SimpleGrid cols={{ base: 1, sm: 2, lg: 3 }}>
        {data
          .toSorted((a, b) => a.state.localeCompare(b.state))
          .map((reply) => (
            <ReplyCard key={reply.no} reply={reply} />
          ))}
      </SimpleGrid>
    </Stack>
  );
};
