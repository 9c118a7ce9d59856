/** One visit, laid out for the engineer's phone first. */

import { Alert, Anchor, Button, Group, Paper, Stack } from '@mantine/core';
import type { Visit } from '@perennial/client/client';
import { fieldSupportMessages } from '@perennial/features/billing/field-work/messages';
import { useQuery } from '@tanstack/react-query';
import { getRouteApi, Link } from '@tanstack/react-router';
import type { ReactNode } from 'react';
import { useMe } from '../../../api/me.ts';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { BackLink } from '../../../parts/back-link.tsx';
import { Facts } from '../../../parts/facts.tsx';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import type { Field } from '../../../parts/form/fields.ts';
import { Refusal } from '../../../parts/form/form.tsx';
import { Instant } from '../../../parts/instant.tsx';
import { PageTitle } from '../../../parts/page-title.tsx';
import { Failed, Loading } from '../../../parts/state.tsx';
import { Price } from '../statement/index.ts';
import { ArrivalDue, VisitState } from './badges.tsx';
import { OnSite } from './on-site.tsx';
import { changes, formOf, useStep, visitQuery, visitStep } from './queries.ts';
import { Report, SignButton } from './report.tsx';

const { useParams } = getRouteApi('/visits/$id');

const Overview = ({ visit }: { visit: Visit }) => {
  const f = useMessages(fieldSupportMessages);
  const { ticket, title, contact, requestedAt, plannedAt, arrivalDueAt, checkIn } = visit;
  const phone = contact?.phone && (
    <Anchor href={`tel:${contact.phone.replace(/[^\d+]/g, '')}`} inherit underline="always">
      {contact.phone}
    </Anchor>
  );
  const own = (text: ReactNode) => <span translate="no">{text}</span>;
  return (
    <Paper withBorder px="md" py="xs">
      <Facts
        rows={[
          [f('site'), own(visit.siteName)],
          [
            f('ticket'),
            own(
              <Anchor component={Link} to={`/tickets/${ticket}`} inherit>
                {ticket} {title}
              </Anchor>,
            ),
          ],
          [f('purpose'), own(visit.purpose)],
          [f('engineer'), own(visit.engineerName)],
          [
            f('visit.contact'),
            contact &&
              own(
                <>
                  {contact.name} {phone}
                </>,
              ),
          ],
          [f('visit.requestedAt'), <Instant key="at" at={requestedAt} />],
          [f('visit.plannedAt'), plannedAt && <Instant at={plannedAt} />],
          [f('visit.arrivalDue'), arrivalDueAt && <ArrivalDue visit={visit} />],
          [f('visit.arrived'), checkIn && <Instant at={checkIn.at} />],
        ]}
      />
    </Paper>
  );
};

const Actions = ({ visit }: { visit: Visit }) => {
  const t = useT();
  const f = useMessages(fieldSupportMessages);
  const { can } = useMe();
  const { mutate, isPending, error } = useStep();
  const { id, state, engineer, report } = visit;
  const [isStaff, isCustomer] = [can('field-work.write'), can('field-work.confirm')];
  const dialog = (step: Parameters<typeof visitStep>[1], label: string, ...fields: Field[]) => (
    <DialogButton
      label={label}
      changes={changes}
      size="sm"
      form={formOf(...fields)}
      send={visitStep(id, step)}
      edits={`visit/${id}`}
    />
  );
  const reason: Field = { kind: 'line', name: 'reason', label: t('common.reason') };
  const isUnsigned = state === 'reported' || state === 'disputed';
  if (state === 'dispatched' && isStaff)
    return (
      <>
        <Button size="md" loading={isPending} onClick={() => mutate(() => visitStep(id, 'check-in')({}))}>
          {f('visit.checkIn')}
        </Button>
        {error ? <Refusal error={error} /> : null}
        <Group gap="xs">
          {dialog('check-in', f('visit.checkInEarlier'), {
            kind: 'instant',
            name: 'at',
            label: f('visit.arrived'),
          })}
          {dialog(
            'reassign',
            f('visit.reassign'),
            { kind: 'entry', of: 'people', name: 'engineer', label: f('engineer'), initially: engineer },
            { kind: 'instant', name: 'plannedAt', label: f('visit.plannedAt'), optional: true },
            reason,
          )}
          {dialog('cancel', f('visit.cancel'), reason)}
        </Group>
      </>
    );
  if (!report) return null;
  return (
    <>
      {(isCustomer && isUnsigned) || (isStaff && state === 'reported') ? (
        <SignButton visit={visit} onSite={isStaff} />
      ) : null}
      <Group gap="xs">
        <Button variant="default" onClick={() => window.print()}>
          {f('visit.print')}
        </Button>
        {isStaff && isUnsigned
          ? dialog(
              'revise',
              f('visit.revise'),
              { kind: 'text', name: 'summary', label: f('summary'), initially: report.summary },
              {
                kind: 'text',
                name: 'followUp',
                label: f('visit.followUp'),
                optional: true,
                initially: report.followUp,
              },
              reason,
            )
          : null}
        {isCustomer && state === 'reported' ? dialog('dispute', f('visit.dispute'), reason) : null}
        <Button component={Link} to={`/tickets/${visit.ticket}`} variant="default">
          {f('ticket')} {visit.ticket}
        </Button>
      </Group>
    </>
  );
};

export const VisitPage = () => {
  const t = useT();
  const f = useMessages(fieldSupportMessages);
  const { can } = useMe();
  const { id } = useParams();
  const { data: visit, error, refetch } = useQuery(visitQuery(id));
  // A failed refetch must not unmount what the engineer has typed.
  if (!visit) return error ? <Failed error={error} retry={() => void refetch()} /> : <Loading />;
  const { state, report, dispute, cancelled } = visit;
  return (
    <Stack maw={720} mx="auto">
      <BackLink to="/visits">{t('page.visits')}</BackLink>
      <PageTitle title={id} own>
        <VisitState state={state} />
      </PageTitle>
      {cancelled?.reason ? (
        <Alert color="gray">{f('visit.cancelled', { reason: cancelled.reason })}</Alert>
      ) : null}
      {dispute && state === 'disputed' ? (
        <Alert color="red">{f('visit.disputed', { name: dispute.name, reason: dispute.reason })}</Alert>
      ) : null}
      {visit.timeLogged === false ? <Alert color="yellow">{f('notLogged')}</Alert> : null}
      {report ? <Report visit={visit} report={report} /> : <Overview visit={visit} />}
      {state === 'on-site' && can('field-work.write') ? (
        <OnSite key={id} visit={visit} />
      ) : (
        <Actions visit={visit} />
      )}
      {cancelled ? null : (
        <Price
          of="visits"
          no={id}
          customer={visit.customer}
          site={visit.site}
          isDone={report !== undefined}
        />
      )}
    </Stack>
  );
};
