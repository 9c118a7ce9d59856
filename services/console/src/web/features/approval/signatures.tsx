/** Who has signed, who no longer counts, and whose signature is missing. */
import { Badge, Button, Group, Stack, Text, Timeline } from '@mantine/core';
import { useState } from 'react';
import { Dialog } from '../../parts/dialog.tsx';
import { given } from '../../parts/form/fields.ts';
import { FieldsForm } from '../../parts/form/form.tsx';
import { Instant } from '../../parts/instant.tsx';
import { useWords } from '../../words/lang.tsx';
import { useNames } from '../../words/names.ts';
import { words } from '../../words/words.ts';
import { useMe } from '../identity/me.ts';
import { type Approval, useApprovalCommand } from './queries.ts';

const said = words({
  missing: ['待签署', 'Missing'],
  revoked: ['已撤回', 'taken back'],
  changed: ['记录已变更，签名失效', 'void: the record has changed'],
  onBehalfOf: [(name: string) => `代表 ${name}`, (name: string) => `on behalf of ${name}`],
  emergency: ['紧急批准', 'emergency approval'],
  takeBack: ['撤回签名', 'Take it back'],
  reason: ['原因', 'Reason'],
});

type Signature = Approval['signatures'][number];

const SignatureLine = ({ signature }: { signature: Signature }) => {
  const w = useWords(said);
  const nameOf = useNames();
  const { role, meaning, at, reason, onBehalfOf, purpose, void: gone } = signature;
  return (
    <>
      <Text size="xs" c="dimmed">
        {[
          nameOf('role', role),
          nameOf('meaning', meaning),
          onBehalfOf && w.onBehalfOf(onBehalfOf.name),
          purpose === 'break-glass' && w.emergency,
        ]
          .filter(Boolean)
          .join(' · ')}{' '}
        · <Instant at={at} />
      </Text>
      {reason ? <Text size="sm">{reason}</Text> : null}
      {gone ? (
        <Badge size="sm" color="gray" variant="light" tt="none">
          {gone.why === 'revoked' ? w.revoked : w.changed}
        </Badge>
      ) : null}
    </>
  );
};

export const Seats = ({ approval }: { approval: Approval }) => {
  const w = useWords(said);
  const nameOf = useNames();
  const me = useMe();
  const { give } = useApprovalCommand(approval.no);
  const [open, setOpen] = useState(false);
  const { signatures, missing, state } = approval;
  const mine = signatures.find(({ by, void: gone }) => by.id === me.id && gone === undefined);
  const revocable = mine !== undefined && (state === 'pending' || state === 'approved') && !approval.closed;
  return (
    <Stack gap="xs">
      <Timeline active={signatures.length - 1} bulletSize={16} lineWidth={2}>
        {signatures.map((signature) => (
          <Timeline.Item
            key={signature.id}
            title={signature.by.name}
            color={signature.verdict === 'reject' ? 'red' : signature.void ? 'gray' : 'teal'}
          >
            <SignatureLine signature={signature} />
          </Timeline.Item>
        ))}
        {state === 'pending'
          ? missing.map(({ role, count }) => (
              <Timeline.Item key={role} title={nameOf('role', role)}>
                <Text size="xs" c="dimmed">
                  {w.missing}
                  {count > 1 ? ` × ${count}` : ''}
                </Text>
              </Timeline.Item>
            ))
          : null}
      </Timeline>
      {revocable ? (
        <Group>
          <Button size="xs" variant="default" onClick={() => setOpen(true)}>
            {w.takeBack}
          </Button>
        </Group>
      ) : null}
      <Dialog opened={open} onClose={() => setOpen(false)} title={w.takeBack}>
        <FieldsForm
          form={{
            fields: [{ kind: 'text', name: 'reason', label: w.reason }],
            bodyOf: (values) => ({ signature: mine?.id, ...given(values, 'reason') }),
          }}
          button={w.takeBack}
          send={(body, key) => give('revoke', body, key)}
          onDone={() => setOpen(false)}
          onBack={() => setOpen(false)}
        />
      </Dialog>
    </Stack>
  );
};
