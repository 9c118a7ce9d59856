/** A visit's report, exactly as its hash covers it, and the ways to sign it. */

import { Divider, Group, Paper, Stack, Text, Title } from '@mantine/core';
import type { Visit, VisitReport } from '@perennial/client/client';
import { fieldSupportMessages } from '@perennial/features/billing/field-work/messages';
import { type ReactNode, type RefObject, useEffect, useRef, useState } from 'react';
import { useMe } from '../../../api/me.ts';
import { useMessages } from '../../../i18n/hooks.ts';
import { useDuration } from '../../../parts/duration.ts';
import { Facts } from '../../../parts/facts.tsx';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import type { Field } from '../../../parts/form/fields.ts';
import { useInstant } from '../../../parts/instant.tsx';
import { changes, formOf, visitStep } from './queries.ts';
import { Drawing, Pad } from './signature.tsx';
import classes from './visit.module.css';

const Part = ({ title, children }: { title: string; children: ReactNode }) => (
  <Stack gap={4}>
    <Title order={3} size="h5">
      {title}
    </Title>
    {children}
  </Stack>
);

const own = (text: string) => <span translate="no">{text}</span>;

export const Report = ({
  visit: { signature, reportHash },
  report,
}: {
  visit: Visit;
  report: VisitReport;
}) => {
  const f = useMessages(fieldSupportMessages);
  const instant = useInstant();
  const duration = useDuration();
  const me = useMe();
  const { checkIn, checkOut, checklist, summary, followUp } = report;
  const stamp = ({ at, enteredAt }: VisitReport['checkIn']): string =>
    at === enteredAt ? instant(at) : f('visit.enteredAt', { at: instant(at), entered: instant(enteredAt) });
  return (
    <Paper component="article" aria-label={f('visit.report')} withBorder p="md" className={classes.report}>
      <Stack>
        <div>
          <Title order={2} size="h4">
            {f('visit.report')}
          </Title>
          <Text size="sm" c="dimmed" translate="no">
            {[me.vendorName, report.visit].filter(Boolean).join(' · ')}
          </Text>
        </div>
        <Facts
          rows={[
            [f('customer'), own(report.customerName)],
            [f('site'), own(report.siteName)],
            [f('ticket'), own(`${report.ticket} ${report.title}`)],
            [f('purpose'), own(report.purpose)],
            [f('engineer'), own(report.engineerName)],
            [f('visit.requestedAt'), instant(report.requestedAt)],
            [f('visit.arrived'), stamp(checkIn)],
            [f('visit.left'), stamp(checkOut)],
            [f('visit.duration'), duration(Date.parse(checkOut.at) - Date.parse(checkIn.at))],
          ]}
        />
        <Part title={f('summary')}>
          <Text size="sm">{own(summary)}</Text>
        </Part>
        {followUp ? (
          <Part title={f('visit.followUp')}>
            <Text size="sm">{own(followUp)}</Text>
          </Part>
        ) : null}
        {checklist.length > 0 ? (
          <Part title={f('visit.checklist')}>
            {checklist.map(({ text, result = 'not-done', note }, i) => (
              // biome-ignore lint/suspicious/noArrayIndexKey: an item is known by its position
              <Group key={i} justify="space-between" align="flex-start" wrap="nowrap">
                <Text size="sm">{own(note ? `${text}\n— ${note}` : text)}</Text>
                <Text size="sm" flex="none" {...(result === 'not-done' ? { fw: 600 } : { c: 'dimmed' })}>
                  {f(`result.${result}`)}
                </Text>
              </Group>
            ))}
          </Part>
        ) : null}
        <Divider />
        <Part title={f('visit.pad')}>
          {signature ? <Text size="sm">{f('visit.statement')}</Text> : null}
          {signature?.strokes ? <Drawing strokes={signature.strokes} /> : null}
          <Text size="sm" c="dimmed">
            {signature
              ? f(`visit.signed.${signature.via}`, {
                  name: signature.name,
                  at: instant(signature.at),
                  key: signature.key?.name ?? '',
                })
              : f('visit.unsigned')}
          </Text>
        </Part>
        <Text size="xs" c="dimmed">
          {f('visit.hash')} {own(reportHash ?? '')}
        </Text>
      </Stack>
    </Paper>
  );
};

/** The signature is for the report that was on the page when the dialog opened, even if a refetch has replaced it since. */
const Statement = ({ hash, shown }: { hash: string | undefined; shown: RefObject<string | undefined> }) => {
  const [first] = useState(hash);
  useEffect(() => {
    shown.current = first;
  }, [first, shown]);
  return <Text size="sm">{useMessages(fieldSupportMessages)('visit.statement')}</Text>;
};

export const SignButton = ({
  visit: { id, reportHash, contact },
  onSite,
}: {
  visit: Visit;
  onSite: boolean;
}) => {
  const f = useMessages(fieldSupportMessages);
  const shown = useRef<string>(undefined);
  const strokes = useRef<number[][]>([]);
  const fields: Field[] = [
    { kind: 'line', name: 'name', label: f('visit.signer'), placeholder: contact?.name ?? '' },
    { kind: 'slot', name: 'pad', label: f('visit.pad'), render: () => <Pad strokes={strokes} /> },
  ];
  const send = async (body: object, key: string) => {
    if (!onSite) return visitStep(id, 'sign')({ hash: shown.current }, key);
    if (strokes.current.length === 0) throw new Error(f('visit.padEmpty'));
    return visitStep(id, 'sign-on-site')({ ...body, hash: shown.current, strokes: strokes.current }, key);
  };
  return (
    <DialogButton
      size={'md'}
      variant={'filled'}
      send={send}
      changes={changes}
      label={f(onSite ? 'visit.signOnSite' : 'visit.sign')}
      submit={f('visit.sign')}
      intro={<Statement hash={reportHash} shown={shown} />}
      form={formOf(...(onSite ? fields : []))}
    />
  );
};
