/** The sheet that is signed: the whole manifest as the service made it, its hash, and the proof of who signs it. */
import { Alert, Button, Code, Group, Spoiler, Stack, Text } from '@mantine/core';
import { useMutation } from '@tanstack/react-query';
import { durationWords, sayDuration } from '../../parts/duration.ts';
import { Facts } from '../../parts/facts.tsx';
import type { Form } from '../../parts/form/fields.ts';
import { FieldsForm } from '../../parts/form/form.tsx';
import { Instant } from '../../parts/instant.tsx';
import { useNow } from '../../parts/now.ts';
import { Failed } from '../../parts/state.tsx';
import { useWords } from '../../words/lang.tsx';
import { useNames } from '../../words/names.ts';
import { words } from '../../words/words.ts';
import { type Approval, type Challenge, type Proof, sign } from './queries.ts';
import { Statement } from './statement.tsx';

const said = words({
  signer: ['签署人', 'Signer'],
  onBehalfOf: ['代表', 'On behalf of'],
  meaning: ['签名含义', 'Meaning of the signature'],
  reason: ['理由', 'Reason'],
  record: ['所签记录', 'Record'],
  recordHash: ['记录哈希', 'Hash of the record'],
  policy: ['审批策略', 'Policy'],
  at: ['时间', 'At'],
  workflow: ['流程', 'Workflow'],
  hash: ['清单哈希', 'Hash of the manifest'],
  manifest: ['完整清单（所签内容）', 'The whole manifest, as it is signed'],
  more: ['全部显示', 'Show all of it'],
  less: ['收起', 'Show less'],
  password: ['密码', 'Password'],
  code: ['动态码（6 位）', 'Code (6 digits)'],
  sign: ['签署', 'Sign'],
  signWithPasskey: ['用通行密钥签署', 'Sign with the passkey'],
  unanswered: [
    '通行密钥没有应答，尚未签署。请重试，或返回选择密码和动态码。',
    'The passkey has not answered; nothing was signed. Try again, or go back and choose password and code.',
  ],
  left: [(time: string) => `还可签署 ${time}`, (time: string) => `${time} left to sign`],
  over: [
    '签署时限已过，尚未签署。请返回重新开始。',
    'The time to sign is over; nothing was signed. Go back and begin again.',
  ],
  back: ['返回', 'Back'],
});

const proofForm = (w: { password: string; code: string }): Form<Exclude<Proof, 'passkey'>> => ({
  fields: [
    { kind: 'password', name: 'password', label: w.password },
    { kind: 'code', name: 'totp', label: w.code },
  ],
  bodyOf: ({ password = '', totp = '' }) => ({ password, totp }),
});

type Props = { no: string; challenge: Challenge; onSigned: (after: Approval) => void; onBack: () => void };

const PasskeyButton = ({ no, challenge, onSigned, onBack }: Props) => {
  const w = useWords(said);
  const { mutate, data, isPending, isSuccess, error } = useMutation({
    mutationFn: () => sign(no, challenge, 'passkey'),
    onSuccess: (after) => after && onSigned(after),
  });
  return (
    <Stack>
      {error ? <Failed error={error} /> : null}
      {isSuccess && !data ? (
        <Alert color="orange" role="alert">
          {w.unanswered}
        </Alert>
      ) : null}
      <Group justify="flex-end">
        <Button variant="default" onClick={onBack}>
          {w.back}
        </Button>
        <Button loading={isPending} onClick={() => mutate()} data-autofocus>
          {w.signWithPasskey}
        </Button>
      </Group>
    </Stack>
  );
};

export const SigningSheet = (props: Props) => {
  const { no, challenge, onSigned, onBack } = props;
  const w = useWords(said);
  const time = useWords(durationWords);
  const nameOf = useNames();
  const { manifest, hash, expiresAt, passkey } = challenge;
  const { signer, onBehalfOf, record, policy, workflow } = manifest;
  const leftMs = Date.parse(expiresAt) - useNow(1_000);
  return (
    <Stack>
      <Statement statement={manifest.statement} />
      <Facts
        rows={[
          [w.signer, `${signer.name} (${nameOf('role', signer.role)})`],
          [w.onBehalfOf, onBehalfOf?.name],
          [w.meaning, nameOf('meaning', manifest.meaning)],
          [w.reason, manifest.reason],
          [w.record, `${record.type} ${record.id} v${record.version}`],
          [w.recordHash, <Code key="record">{record.hash}</Code>],
          [w.policy, `${policy.id} v${policy.version}`],
          [w.at, <Instant key="at" at={manifest.at} />],
          [w.workflow, workflow.id],
          [w.hash, <Code key="hash">{hash}</Code>],
        ]}
      />
      <div>
        <Text size="sm" fw={500} mb={4}>
          {w.manifest}
        </Text>
        <Spoiler maxHeight={72} showLabel={w.more} hideLabel={w.less}>
          <Code block>{JSON.stringify(manifest, null, 2)}</Code>
        </Spoiler>
      </div>
      {leftMs <= 0 ? (
        <Alert color="orange" role="alert">
          <Stack align="flex-start">
            {w.over}
            <Button size="xs" variant="default" onClick={onBack}>
              {w.back}
            </Button>
          </Stack>
        </Alert>
      ) : (
        <>
          <Text size="sm" c="dimmed">
            {w.left(sayDuration(leftMs, time))}
          </Text>
          {passkey ? (
            <PasskeyButton {...props} />
          ) : (
            <FieldsForm
              form={proofForm(w)}
              button={w.sign}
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
