/** Signing takes two steps: decide, then review the manifest and authenticate. The emergency path is kept apart. */

import { Alert, Button, Stack, Text } from '@mantine/core';
import { useMediaQuery } from '@mantine/hooks';
import type { ApprovalDetail } from '@perennial/client/client';
import { deliveryMessages } from '@perennial/messages/delivery/pages';
import { IconAlertTriangle } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { useMe } from '../../../api/me.ts';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { Dialog } from '../../../parts/dialog.tsx';
import { FieldsForm } from '../../../parts/form/form.tsx';
import { Section } from '../../../parts/section.tsx';
import { type Way, waysFor, whyNot } from './capacities.ts';
import { askForm } from './decision-form.ts';
import { Delegate } from './delegate.tsx';
import { askChallenge, type Challenge, passkeysQuery, useApprovalCommand } from './queries.ts';
import { SigningSheet } from './sheet.tsx';

export const Signing = ({ approval }: { approval: ApprovalDetail }) => {
  const t = useT();
  const d = useMessages(deliveryMessages);
  const me = useMe();
  const isPhone = useMediaQuery('(max-width: 36em)');
  const { refresh } = useApprovalCommand(approval.no);
  const { data: passkeys } = useQuery(passkeysQuery);
  const [challenge, setChallenge] = useState<Challenge>();
  const [isEmergency, setEmergency] = useState(false);
  const all = waysFor(approval, me, Date.now());
  const ways = all.filter(({ purpose }) => purpose !== 'break-glass');
  const emergency = all.filter(({ purpose }) => purpose === 'break-glass');
  const isOutdated = approval.outdated !== undefined;
  const close = (): void => setChallenge(undefined);
  const formOf = (chosen: Way[], button: string, onBack?: () => void) =>
    passkeys && (
      <FieldsForm
        // Resets the form when the capacities change. The dialog below stays open.
        key={JSON.stringify([chosen, isOutdated])}
        button={button}
        onBack={onBack}
        form={askForm(chosen, passkeys, t, { isRisk: approval.gate.startsWith('risk'), isOutdated })}
        onDone={setChallenge}
        send={(asked) => askChallenge(approval.no, asked)}
      />
    );
  return (
    <>
      {isEmergency && emergency.length > 0 ? null : (
        <Section
          title={t(
            ways.every(({ purpose }) => purpose === 'review') && ways.length > 0
              ? 'decision.review'
              : 'decision.title',
          )}
          actions={<Delegate approval={approval} />}
        >
          {ways.length > 0 ? (
            formOf(ways, t('decision.continue'))
          ) : (
            <Text size="sm">{t(`decision.${whyNot(approval, me)}`)}</Text>
          )}
        </Section>
      )}
      {emergency.length > 0 ? (
        <Alert
          color="red"
          variant="outline"
          role="note"
          title={d('emergency.title')}
          icon={<IconAlertTriangle size={18} stroke={1.75} />}
          styles={{ title: { color: 'var(--mantine-color-red-text)' } }}
        >
          <Stack gap="sm">
            <Text size="sm">
              {d('emergency.about', { hours: (approval.policy.breakGlass?.reviewWithinMs ?? 0) / 3_600_000 })}
            </Text>
            {isEmergency ? (
              formOf(emergency, d('emergency.continue'), () => setEmergency(false))
            ) : (
              <Button size="xs" variant="default" w="fit-content" onClick={() => setEmergency(true)}>
                {d('emergency.use')}
              </Button>
            )}
          </Stack>
        </Alert>
      ) : null}
      <Dialog
        opened={challenge !== undefined}
        onClose={close}
        title={t('decision.reviewAndSign')}
        size="xl"
        fullScreen={isPhone}
      >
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
    </>
  );
};
