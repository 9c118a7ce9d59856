/** The second step of signing: shows the manifest and its hash, and authenticates the signer. */

import { Alert, Button, Code, Group, Stack, Text } from '@mantine/core';
import { summaryMessages } from '@perennial/messages/platform/summary';
import { useMutation } from '@tanstack/react-query';
import { type Translate, useLocale, useMessages, useT } from '../../../i18n/hooks.ts';
import { useDuration } from '../../../parts/duration.ts';
import { Facts } from '../../../parts/facts.tsx';
import { Fold } from '../../../parts/fold.tsx';
import type { Form } from '../../../parts/form/fields.ts';
import { FieldsForm } from '../../../parts/form/form.tsx';
import { Instant } from '../../../parts/instant.tsx';
import { useNow } from '../../../parts/now.ts';
import { Failed } from '../../../parts/state.tsx';
import { type Approval, type Challenge, type Proof, sign } from './queries.ts';
import { Statement } from './statement.tsx';
import { Request, SummaryFacts } from './summary.tsx';

const proofForm = (t: Translate): Form<Exclude<Proof, 'passkey'>> => ({
  fields: [
    { kind: 'password', name: 'password', label: t('signing.password') },
    { kind: 'code', name: 'totp', label: t('signing.code') },
  ],
  bodyOf: ({ password = '', totp = '' }) => ({ password, totp }),
});

type Props = { no: string; challenge: Challenge; onSigned: (after: Approval) => void; onBack: () => void };

const PasskeyButton = ({ no, challenge, onSigned, onBack }: Props) => {
  const t = useT();
  const { mutate, data, isPending, isSuccess, error } = useMutation({
    mutationFn: () => sign(no, challenge, 'passkey'),
    onSuccess: (after) => after && onSigned(after),
  });
  return (
    <Stack>
      {error ? <Failed error={error} /> : null}
      {isSuccess && !data ? (
        <Alert color="orange" role="alert">
          {t('signing.passkeyFailed')}
        </Alert>
      ) : null}
      <Group justify="flex-end">
        <Button variant="default" onClick={onBack}>
          {t('common.back')}
        </Button>
        <Button loading={isPending} onClick={() => mutate()} data-autofocus>
          {t('signing.signWithPasskey')}
        </Button>
      </Group>
    </Stack>
  );
};

export const SigningSheet = (props: Props) => {
  const { no, challenge, onSigned, onBack } = props;
  const [t, s, locale] = [useT(), useMessages(summaryMessages), useLocale()];
  const duration = useDuration();
  const { manifest, hash, expiresAt, passkey } = challenge;
  const { signer, onBehalfOf, record, policy, workflow } = manifest;
  const [summary, isRejection] = [manifest.summary?.[locale], manifest.meaning === 'rejected'];
  const button = isRejection ? 'signing.signRejection' : 'signing.sign';
  const leftMs = Date.parse(expiresAt) - useNow(1_000);
  return (
    <Stack>
      {manifest.purpose === 'break-glass' ? (
        <Alert color="red" role="note">
          {t('signing.emergency')}
        </Alert>
      ) : null}
      {isRejection ? (
        <Alert color="red" role="note" title={t('signing.rejecting')}>
          {summary?.refusal[0] ?? manifest.statement[locale]}
        </Alert>
      ) : (
        <Request of={manifest} />
      )}
      <Facts
        rows={[
          [t('approval.subject'), summary?.title],
          [s('money'), !isRejection && summary?.money.join(' ')],
          [t('signing.signer'), `${signer.name} (${t(`role.${signer.role}`)})`],
          [t('signing.onBehalfOf'), onBehalfOf?.name],
          [t('signing.meaning'), t(`meaning.${manifest.meaning}`)],
          [t('common.reason'), manifest.reason],
        ]}
      />
      <Fold label={s('proof')}>
        <SummaryFacts of={manifest} />
        <Statement statement={manifest.statement} />
        <Facts
          rows={[
            [t('common.record'), `${record.type} ${record.id} v${record.version}`],
            [t('common.recordHash'), <Code key="record">{record.hash}</Code>],
            [t('common.policy'), `${policy.id} v${policy.version}`],
            [t('common.time'), <Instant key="at" at={manifest.at} />],
            [t('signing.workflow'), workflow.id],
            [t('signing.manifestHash'), <Code key="hash">{hash}</Code>],
          ]}
        />
        <div>
          <Text size="sm" fw={500} mb={4}>
            {t('signing.manifest')}
          </Text>
          <Code block style={{ whiteSpace: 'pre-wrap', overflowWrap: 'anywhere' }}>
            {JSON.stringify(manifest, null, 2)}
          </Code>
        </div>
      </Fold>
      {leftMs <= 0 ? (
        <Alert color="orange" role="alert">
          <Stack align="flex-start">
            {t('signing.expired')}
            <Button size="xs" variant="default" onClick={onBack}>
              {t('common.back')}
            </Button>
          </Stack>
        </Alert>
      ) : (
        <>
          <Text size="sm" c="dimmed">
            {t('signing.timeLeft', { time: duration(leftMs) })}
          </Text>
          {passkey ? (
            <PasskeyButton {...props} />
          ) : (
            <FieldsForm
              form={proofForm(t)}
              button={t(manifest.purpose === 'break-glass' ? 'signing.signEmergency' : button)}
              send={(body) => sign(no, challenge, body)}
              onDone={(after) => after && onSigned(after)}
              onBack={onBack}
            />
          )}
        </>
      )}
    </Stack>
  );
};
