/** One inbound message, with what an agent can do about it. */

import { Alert, Anchor, Badge, Divider, Group, Image, Paper, Stack, Text, Title } from '@mantine/core';
import type { InboundMessage } from '@perennial/client/client';
import { mailDomainOf } from '@perennial/domain/desk/inbound/mail-domain';
import { inboundMessages } from '@perennial/messages/desk/inbound';
import { useQuery } from '@tanstack/react-query';
import { postDynamicForm, postForm } from '../../../api/client.ts';
import { useNameOf } from '../../../api/directory.ts';
import { useMe } from '../../../api/me.ts';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import { given } from '../../../parts/form/fields.ts';
import { Instant } from '../../../parts/instant.tsx';
import { TextLink } from '../../../parts/links.tsx';
import { Failed, Loading } from '../../../parts/state.tsx';
import { SubjectLink } from '../../../parts/subject-link.tsx';
import { AdoptForm } from './adopt-form.tsx';
import classes from './inbound.module.css';
import { Original } from './original.tsx';
import { inboundKey, messageQuery } from './queries.ts';
import { Review } from './review.tsx';
import { isInReview, useHeadline } from './row.tsx';

const previewable = /^image\/(png|jpeg|gif|webp)$/;

const Attachments = ({ attachments }: InboundMessage) => (
  <Group gap="sm" align="flex-end">
    {attachments.map(({ sha256, name, type }) => (
      <Anchor
        key={`${sha256}${name}`}
        size="sm"
        href={`/v1/attachments/${sha256}`}
        download={name}
        translate="no"
      >
        {previewable.test(type) ? (
          <Image src={`/v1/attachments/${sha256}`} alt="" h={96} w="auto" maw={240} radius="sm" />
        ) : null}
        {name}
      </Anchor>
    ))}
  </Group>
);

const Dismiss = ({ id, triage }: InboundMessage) => {
  const t = useT();
  const s = useMessages(inboundMessages);
  const initially = s(triage?.reason === 'missedCall' ? 'dismiss.calledBack' : 'dismiss.noRequest');
  return (
    <DialogButton
      label={s('dismiss.label')}
      intro={<Text size="sm">{s('dismiss.hint')}</Text>}
      form={{
        fields: [
          { kind: 'line', name: 'reason', label: t('common.reason'), initially },
          { kind: 'flag', name: 'sameSender', label: s('dismiss.sameSender') },
        ],
        bodyOf: (values) => ({ ...given(values, 'reason'), sameSender: values.sameSender === 'true' }),
      }}
      send={(body) => postForm('/v1/inbound/{id}/dismiss', { params: { id }, body })}
      changes={inboundKey}
    />
  );
};

/** Written by a colleague, as opposed to a customer's mail that one forwarded. */
const isColleagues = ({ triage, forwardedBy }: InboundMessage): boolean =>
  (triage?.reason === 'fromStaff' || triage?.reason === 'maybeAutomatic') && !forwardedBy;

const Outcome = ({ message }: { message: InboundMessage }) => {
  const s = useMessages(inboundMessages);
  const nameOf = useNameOf();
  const { can } = useMe();
  const { outcome, triage, ticket, automatic, bounce, pagedAt } = message;
  if ((outcome === 'triage' || isInReview(message)) && triage)
    return (
      <Alert color={message.emergency || message.unsure ? 'red' : 'yellow'} p="sm">
        {[
          s(`why.${triage.reason}`),
          triage.detail,
          isColleagues(message) && message.channel === 'email' && s('message.staffOnly'),
          pagedAt && s('message.paged'),
        ]
          .filter(Boolean)
          .join(' ')}{' '}
        {ticket ? <SubjectLink type="ticket" id={ticket} /> : null}
        {triage.detailCode === 'contract.noneInForce' && can('contract.write') ? (
          <TextLink
            to="/contracts/new"
            search={{ forCustomer: message.sender?.customer }}
            size="sm"
            underline="always"
          >
            {s('message.addContract')}
          </TextLink>
        ) : null}
      </Alert>
    );
  const notes = [
    automatic && s(`automatic.${automatic}`),
    bounce?.reason,
    nameOf('people', triage?.handled?.by),
    triage?.handled?.note,
  ];
  return (
    <Alert color="gray" bg="var(--chrome)" p="sm" role="status">
      {[s(`outcome.${outcome ?? 'queued'}`), ...notes].filter(Boolean).join(' · ')}{' '}
      {ticket ? <SubjectLink type="ticket" id={ticket} /> : null}
    </Alert>
  );
};

export const MessageView = ({ id }: { id: string }) => {
  const t = useT();
  const s = useMessages(inboundMessages);
  const [nameOf, headlineOf] = [useNameOf(), useHeadline()];
  const { data: message, error } = useQuery(messageQuery(id));
  if (!message) return error ? <Failed error={error} /> : <Loading />;
  const { channel, from, sender, outcome, text, triage, forwardedBy } = message;
  const who = [
    sender?.name ?? from.name,
    from.address,
    nameOf('customers', sender?.customer),
    t(`channel.${channel}`),
  ];
  return (
    <Paper component="section" aria-label={s('message.title')} withBorder p="md">
      <Stack gap="sm">
        <Group justify="space-between" align="flex-start" wrap="nowrap">
          <Stack gap={2} miw={0}>
            <Title order={2} size="h4" translate="no" className={classes.text}>
              {headlineOf(message)}
            </Title>
            <Text size="sm" c="dimmed" component="div" className={classes.text}>
              {[...new Set(who)].filter(Boolean).join(' · ')} · <Instant at={message.receivedAt} />{' '}
              {from.verified || channel === 'phone' ? null : (
                <Badge size="sm" variant="light" color="orange">
                  {t('inbound.unverified')}
                </Badge>
              )}
            </Text>
          </Stack>
          {outcome === 'triage' ? (
            <Group flex="none">
              <Dismiss {...message} />
            </Group>
          ) : null}
        </Group>
        <Outcome message={message} />
        {forwardedBy ? (
          <Paper withBorder p="sm">
            <Text size="xs" c="dimmed">
              {s('message.remark', forwardedBy)}
            </Text>
            <Text size="sm" translate="no" className={classes.body} tabIndex={0}>
              {forwardedBy.remark}
            </Text>
          </Paper>
        ) : null}
        {text ? (
          <Text size="sm" translate="no" className={classes.body} tabIndex={0}>
            {text}
          </Text>
        ) : null}
        {message.attachments.length > 0 ? <Attachments {...message} /> : null}
        {message.original || message.quoted ? <Original id={id} /> : null}
        {isInReview(message) ? <Review id={id} changes={inboundKey} /> : null}
        {outcome === 'triage' || outcome === 'ignored' || outcome === 'bounce' ? (
          <>
            <Divider />
            <AdoptForm
              channel={channel}
              sender={sender ?? { ...(!isColleagues(message) && { name: from.name }) }}
              isNewAddress={
                !sender &&
                from.address !== '' &&
                !isColleagues(message) &&
                triage?.reason !== 'severalCustomers'
              }
              domain={channel === 'email' && from.verified ? mailDomainOf(from.address) : undefined}
              ticket={triage?.reason === 'afterClosing' ? undefined : message.ticket}
              publicText={forwardedBy && text}
              send={(body) => postDynamicForm('/v1/inbound/{id}/adopt', { params: { id }, body })}
              onDone={() => undefined}
            />
          </>
        ) : null}
      </Stack>
    </Paper>
  );
};
