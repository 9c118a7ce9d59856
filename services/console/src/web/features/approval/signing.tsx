/** Signing in two steps: decide, then see exactly what is signed and prove who signs. */
import { Paper, Text, Title } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { useMemo, useState } from 'react';
import { Dialog } from '../../parts/dialog.tsx';
import { FieldsForm } from '../../parts/form/form.tsx';
import { useWords } from '../../words/lang.tsx';
import { words } from '../../words/words.ts';
import { useMe } from '../identity/me.ts';
import { waysFor, whyNot } from './capacities.ts';
import { askForm } from './decision-form.ts';
import { type Approval, askChallenge, type Challenge, passkeysQuery, useApprovalCommand } from './queries.ts';
import { SigningSheet } from './sheet.tsx';
import { approvalWords } from './words.ts';

const said = words({
  title: ['您的决定', 'Your decision'],
  sheet: ['您将签署以下内容', 'You sign exactly this'],
  closed: ['此审批已有结论，无需再签署。', 'This approval is decided: nothing is left to sign.'],
  signedAndClosed: ['您已签署。此审批已有结论。', 'You have signed. This approval is decided.'],
  author: ['您是此记录的作者，须由他人审批。', 'You wrote this record, so others approve it.'],
  signed: ['您已签署。在执行开始前可撤回。', 'You have signed. You can take it back until execution begins.'],
  role: ['此审批不需要您的角色签署。', 'Nobody of your role is asked to sign this.'],
});

export const Signing = ({ approval }: { approval: Approval }) => {
  const w = useWords(said);
  const say = useWords(approvalWords);
  const me = useMe();
  const { refresh } = useApprovalCommand(approval.no);
  const { data: passkeys } = useQuery(passkeysQuery);
  const [challenge, setChallenge] = useState<Challenge>();
  const ways = useMemo(() => waysFor(approval, me, Date.now()), [approval, me]);
  const form = useMemo(() => askForm(ways, passkeys ?? [], say), [ways, passkeys, say]);
  const close = (): void => setChallenge(undefined);
  if (ways.length === 0) return <Text size="sm">{w[whyNot(approval, me)]}</Text>;
  return (
    <Paper withBorder p="md" component="section" aria-label={w.title}>
      <Title order={2} size="h5" mb="sm">
        {w.title}
      </Title>
      {passkeys === undefined ? null : (
        <FieldsForm
          // What was chosen from stands only as long as the choices do; the sheet stays while others sign.
          key={JSON.stringify(ways)}
          form={form}
          button={say.toContent}
          send={(asked) => askChallenge(approval.no, asked)}
          onDone={setChallenge}
        />
      )}
      <Dialog opened={challenge !== undefined} onClose={close} title={w.sheet} size="xl">
        {challenge ? (
          <SigningSheet
            no={approval.no}
            challenge={challenge}
            onBack={close}
            onSigned={() => {
              close();
              void refresh();
            }}
          />
        ) : null}
      </Dialog>
    </Paper>
  );
};
