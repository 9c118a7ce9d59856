/** Writes a reply, an internal note or, for the requester, a message. */

import { Alert, Button, CloseButton, Group, SegmentedControl, Text } from '@mantine/core';
import type { ReplyDraft, SavedReply } from '@perennial/client/client';
import { isWriting } from '@perennial/domain/desk/ticket/message/rules';
import type { ReplyOutcome } from '@perennial/domain/desk/ticket/rules';
import { isRule } from '@perennial/domain/scope/rules';
import { automationPages } from '@perennial/features/desk/automation/messages';
import { IconCircleCheck, IconHourglass, IconLock, IconSend2 } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { useEffect, useRef, useState } from 'react';
import { problemOf } from '../../../../api/client.ts';
import { useEntries } from '../../../../api/directory.ts';
import { useMe } from '../../../../api/me.ts';
import { useMessages, useT } from '../../../../i18n/hooks.ts';
import { errorText } from '../../../../parts/state.tsx';
import { hasActions, MacroActions, savedRepliesQuery } from '../../automation/index.ts';
import { useAuthorOf } from '../detail/names.ts';
import { AttachButton, PendingFiles } from '../files/attach.tsx';
import fileClasses from '../files/files.module.css';
import { useUploads, withFile } from '../files/use-uploads.ts';
import { icon, noticeBackground } from '../look.ts';
import { usePlanText } from '../plan/use-plan-text.ts';
import { type TicketDetail, type TimelineEvent, useTicketCommand } from '../queries.ts';
import { replyAudience } from './audience.ts';
import classes from './composer.module.css';
import { mentionsIn } from './mentions.ts';
import { MessageInput } from './message-input.tsx';
import { ReplyDrafts, useRemoveReplyDraft } from './reply-drafts.tsx';
import { ReplyPicker } from './reply-picker.tsx';
import { ResponseOffer } from './response-offer.tsx';
import { isBlank, isSentAs, useDraft } from './use-draft.ts';
import { useReplyPlans } from './use-reply-plans.ts';

export const Composer = ({ ticket, events }: { ticket: TicketDetail; events: readonly TimelineEvent[] }) => {
  const t = useT();
  const s = useMessages(automationPages);
  const me = useMe();
  const authorOf = useAuthorOf(ticket.no);
  const isAgent = me.can('command:updates');
  const mayWrite = ticket.next.includes('messages');
  const staff = useEntries('people');
  const people = isAgent ? staff.filter(({ id }) => id !== me.id) : [];
  const input = useRef<HTMLTextAreaElement>(null);
  const lastSeq = events.at(-1)?.seq ?? 1;
  const [draft, edit] = useDraft(ticket.no, lastSeq);
  const { text, isNote, files, seenSeq, key } = draft;
  const uploads = useUploads(files.length, (file) => edit((old) => ({ files: withFile(old.files, file) })));
  const { mutateAsync, isPending, error, reset } = useTicketCommand(ticket.no);
  const mentioned = mentionsIn(text, people, draft.picked);
  const unseen = events.filter(
    (event) => event.seq > seenSeq && event.actor.id !== me.id && !isRule(event.actor) && isWriting(event),
  );
  const isOvertaken = isAgent && !isBlank(draft) && unseen.length > 0;
  const used = text.trim() === '' ? [] : (draft.used ?? []);
  const removal = useRemoveReplyDraft(ticket.no);
  // The server itself removes only a draft that is sent word for word.
  const removeUsed = (): void => {
    for (const id of used) removal.mutate({ id, outcome: isNote ? 'discarded' : 'sent' });
  };
  // A reload may come between the server's receipt of the message and its response.
  const isSent =
    !isPending &&
    events.some((event) => event.seq > seenSeq && event.actor.id === me.id && isSentAs(draft, event));
  useEffect(() => {
    if (!isSent) return;
    removeUsed();
    edit(() => ({ text: '', picked: [], macro: undefined, files: [] }));
  });
  const isComplete = mayWrite && !isBlank(draft) && uploads.pending === 0;

  const { data: replies } = useQuery({ ...savedRepliesQuery, enabled: isAgent });
  // A note never runs a macro, which would send it to the customer.
  const macro = isNote ? undefined : replies?.find(({ no }) => no === draft.macro);
  // A restored draft can be sent before the names have loaded.
  const ids = staff.length > 0 ? mentioned.map(({ id }) => id) : draft.picked;
  const reply = { macro: macro?.no, mentions: ids.length > 0 ? ids : undefined };
  const mode = !isAgent ? 'message' : isNote ? 'note' : 'reply';
  const outcomes = mode === 'reply' && !macro?.action ? (ticket.offer?.replyOutcomes ?? []) : [];
  const { planOf, isLoading } = useReplyPlans(
    ticket.no,
    reply,
    outcomes,
    mode === 'reply' && isComplete && !isPending,
  );
  // A double click must not send what was just refused, before its new plan is shown.
  const isReady = isComplete && !(isLoading && problemOf(error)?.code === 'ticket.planChanged');
  const planText = usePlanText(ticket);
  const describe = (outcome?: ReplyOutcome): string[] => {
    const plan = planOf(outcome);
    return plan ? planText(plan) : [];
  };
  const [lastOutcome, setLastOutcome] = useState<ReplyOutcome>();
  const refusedOutcome = error ? lastOutcome : undefined;

  const send = (seen: number, outcome?: ReplyOutcome): void => {
    if (!isReady || isPending) return;
    setLastOutcome(outcome);
    const message = { text, attachments: files.map(({ sha256, name }) => ({ sha256, name })) };
    const body = { ...message, ...reply, seenSeq: seen };
    const requests = {
      message: { command: 'messages', body: message },
      note: { command: 'updates', body: { ...body, visibility: 'internal' } },
      reply: {
        command: 'actions',
        body: { steps: [{ command: 'reply', body: { ...body, outcome } }], planId: planOf(outcome)?.id },
      },
    } as const;
    const shown = [text, ...files.map(({ name }) => name)].join('\n').trim();
    const outgoing = { text: shown, isNote, at: new Date().toISOString(), afterSeq: lastSeq };
    // Not `mutate`'s callback, which is dropped if the user leaves the page meanwhile. A failure is shown from `error`.
    mutateAsync({ ...requests[mode], key, outgoing }).then(
      () => {
        removeUsed();
        edit((now) => ({
          text: '',
          picked: [],
          macro: undefined,
          files: now.files.filter((file) => !files.some((sent) => sent.sha256 === file.sha256)),
        }));
      },
      () => input.current?.focus(),
    );
  };
  const insert = (filled: string, saved: SavedReply): void => {
    const area = input.current;
    if (!area) return;
    area.setRangeText(filled, area.selectionStart, area.selectionEnd, 'end');
    edit(() => ({ text: area.value, ...(hasActions(saved) && { macro: saved.no }) }));
    area.focus();
  };
  const append = (saved: ReplyDraft): void => {
    edit((old) => ({
      text: [old.text.trimEnd(), saved.text].filter(Boolean).join('\n\n'),
      isNote: false,
      used: [...used, saved.id],
      // The agent is warned of what was written after the draft.
      seenSeq: Math.min(old.seenSeq, saved.seq),
    }));
    input.current?.focus();
  };
  // Adding a draft to a note would turn the note into a reply.
  const takesDraft = mayWrite && !isPending && (!isNote || isBlank(draft));

  // A draft stays readable after somebody else has closed the ticket.
  if (!mayWrite && isBlank(draft)) return null;
  return (
    <section aria-label={t('composer.title')}>
      {isAgent ? (
        <ReplyDrafts no={ticket.no} used={used} removal={removal} onUse={takesDraft ? append : undefined} />
      ) : null}
      {isOvertaken ? (
        <Alert color="orange" bg={noticeBackground} py={6} px="sm" mb="xs">
          <Group justify="space-between" gap="xs">
            {t('composer.writtenMeanwhile', { names: [...new Set(unseen.map(authorOf))].join(', ') })}
            <Button
              size="compact-xs"
              variant="default"
              disabled={!isReady}
              onClick={() => send(lastSeq, refusedOutcome)}
            >
              {t('composer.sendAnyway')}
            </Button>
          </Group>
        </Alert>
      ) : null}
      <div
        className={`${classes.box} ${fileClasses.dropTarget}`}
        data-internal={isNote || undefined}
        {...uploads.target}
      >
        {isAgent ? (
          <Group gap="xs">
            <SegmentedControl
              size="xs"
              aria-label={t('ticketForm.visibility')}
              value={mode}
              onChange={(value) => edit(() => ({ isNote: value === 'note' }))}
              data={[
                { value: 'reply', label: t('composer.reply') },
                { value: 'note', label: t('composer.note') },
              ]}
            />
            <Text size="xs" c="dimmed">
              {isNote ? t('composer.noteAudience') : replyAudience(t, ticket)}
            </Text>
          </Group>
        ) : null}
        <MessageInput
          ref={input}
          aria-label={t(`composer.${mode}`)}
          placeholder={t(`composer.${mode}Placeholder`)}
          readOnly={isPending}
          // The draft stays stored until the server has the message, so a failure or a reload brings it back.
          value={isPending ? '' : text}
          people={people}
          onSend={() => send(seenSeq)}
          onChange={(next, picked) => {
            reset();
            edit((old) => ({ text: next, picked: picked ? [...old.picked, picked] : old.picked }));
          }}
        />
        <PendingFiles files={files} uploads={uploads} onChange={(rest) => edit(() => ({ files: rest }))} />
        {macro ? (
          <Group gap={4} px={4}>
            <MacroActions reply={macro} />
            <CloseButton
              size={24}
              iconSize={13}
              aria-label={s('macro.remove')}
              title={s('macro.remove')}
              onClick={() => edit(() => ({ macro: undefined }))}
            />
          </Group>
        ) : null}
        {mentioned.length > 0 ? (
          <Text size="xs" c="dimmed" px={4}>
            {t('composer.notifies', { names: mentioned.map(({ name }) => name).join(', ') })}
          </Text>
        ) : null}
        {error || !mayWrite ? (
          <Text size="xs" c="red" px={4} role="alert">
            {error ? (problemOf(error)?.errors?.[0]?.message ?? errorText(error, t)) : t('composer.ended')}
          </Text>
        ) : null}
        {mode === 'reply' && !macro && !isPending ? (
          <ResponseOffer
            ticket={ticket}
            events={events}
            text={text}
            onSent={() => {
              removeUsed();
              edit(() => ({ text: '', picked: [] }));
            }}
          />
        ) : null}
        <Group gap={2}>
          <AttachButton uploads={uploads} />
          {isAgent ? <ReplyPicker ticket={ticket} onPick={insert} /> : null}
          <Group gap="xs" ml="auto" justify="flex-end">
            <Text size="xs" c="dimmed" visibleFrom="sm">
              {isBlank(draft) ? t('composer.shortcut') : t('composer.draftSaved')}
            </Text>
            <Button
              size="xs"
              variant={isNote ? 'light' : outcomes.includes('resolve') ? 'default' : 'filled'}
              color={isNote ? 'yellow' : undefined}
              disabled={!isReady}
              loading={isPending}
              leftSection={isNote ? <IconLock {...icon} /> : <IconSend2 {...icon} />}
              title={describe().join('\n')}
              onClick={() => send(seenSeq)}
            >
              {macro ? s('macro.send') : t(`composer.${mode}Send`)}
            </Button>
            {outcomes.map((outcome) => (
              <Button
                key={outcome}
                size="xs"
                variant={outcome === 'resolve' ? 'filled' : 'default'}
                disabled={!isReady || isPending}
                leftSection={
                  outcome === 'resolve' ? <IconCircleCheck {...icon} /> : <IconHourglass {...icon} />
                }
                title={describe(outcome).join('\n')}
                onClick={() => send(seenSeq, outcome)}
              >
                {outcome === 'resolve' ? s('answer') : t('composer.sendAndWait')}
              </Button>
            ))}
          </Group>
        </Group>
        {mode === 'reply' ? (
          <Text size="xs" c="dimmed" px={4} mih="1lh" style={{ overflowWrap: 'anywhere' }}>
            {describe(refusedOutcome).join(' · ')}
          </Text>
        ) : null}
      </div>
    </section>
  );
};
