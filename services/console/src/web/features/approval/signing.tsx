/** Signing takes two steps: decide, then review the manifest and authenticate. */

import { Paper, Text, Title } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { useMemo, useState } from 'react';
import { useMe } from '../../api/me.ts';
import { useT } from '../../i18n/hooks.ts';
import { Dialog } from '../../parts/dialog.tsx';
import { FieldsForm } from '../../parts/form/form.tsx';
import { waysFor, whyNot } from './capacities.ts';
import { askForm } from './decision-form.ts';
import { type Approval, askChallenge, type Challenge, passkeysQuery, useApprovalCommand } from './queries.ts';
import { SigningSheet } from './sheet.tsx';

export const Signing = ({ approval }: { approval: Approval }) => {
  const t = useT();
  const me = useMe();
  const { refresh } = useApprovalCommand(approval.no);
  const { data: passkeys } = useQuery(passkeysQuery);
  const [challenge, setChallenge] = useState<Challenge>();
  const ways = useMemo(() => waysFor(approval, me, Date.now()), [approval, me]);
  const form = useMemo(() => askForm(ways, passkeys ?? [], t), [ways, passkeys, t]);
  const close = (): void => setChallenge(undefined);
  if (ways.length === 0) return <Text size="sm">{t(`decision.${whyNot(approval, me)}`)}</Text>;
  return (
    <Paper withBorder p="md" component="section" aria-label={t('decision.title')}>
      <Title order={2} size="h5" mb="sm">
        {t('decision.title')}
      </Title>
      {passkeys === undefined ? null : (
        <FieldsForm
          // Resets the form when the capacities change. The dialog below stays open.
          key={JSON.stringify(ways)}
          form={form}
          button={t('decision.continue')}
          send={(asked) => askChallenge(approval.no, asked)}
          onDone={setChallenge}
        />
      )}
      <Dialog opened={challenge !== undefined} onClose={close} title={t('decision.reviewAndSign')} size="xl">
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
