/** Launches a migration or an upgrade: write the plan, check it, start it. */
import { Alert, Button, FileButton, Grid, Group, Stack, Text } from '@mantine/core';
import { ApiError } from '@perennial/client/client';
import { foldFindings } from '@perennial/domain/delivery/migration/check/fold';
import { deliveryMessages } from '@perennial/messages/delivery/pages';
import { planFormMessages } from '@perennial/messages/delivery/plan-form';
import { IconDownload, IconUpload, IconWand } from '@tabler/icons-react';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import { useState } from 'react';
import { useMe } from '../../../api/me.ts';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { BackLink } from '../../../parts/back-link.tsx';
import { download } from '../../../parts/download.ts';
import { Fold } from '../../../parts/fold.tsx';
import type { EditorHandle } from '../../../parts/form/document-editor.tsx';
import { given } from '../../../parts/form/fields.ts';
import { FieldsForm, Refusal } from '../../../parts/form/form.tsx';
import { useStart } from '../../../parts/form/start.ts';
import { PageTitle } from '../../../parts/page-title.tsx';
import { Section } from '../../../parts/section.tsx';
import { Empty, Failed } from '../../../parts/state.tsx';
import { Prerequisites } from '../../customers/readiness/index.ts';
import { DraftMigration, DraftUpgrade } from './drafts.tsx';
import { type Finding, Findings, Summary } from './findings.tsx';
import { FromSheets } from './from-sheets.tsx';
import { MigrationEditor } from './migration-editor.tsx';
import { checkPlan, type Kind, startRun, useEditedPlan } from './plan.ts';
import { PlanSecrets } from './secrets.tsx';
import { UpgradeEditor } from './upgrade-editor.tsx';
import { SourceUploads } from './uploads.tsx';

const icon = { size: 16, stroke: 1.75 };

/** Every plan for uploaded sheets gets these warnings, and the preview and the rehearsal settle them. */
const routineCodes = ['values', 'collide', 'unmeasured', 'notice'];

const Launch = ({ kind }: { kind: Kind }) => {
  const t = useT();
  const d = useMessages(deliveryMessages);
  const [me, client, navigate] = [useMe(), useQueryClient(), useNavigate()];
  const p = useMessages(planFormMessages);
  const { forSite } = useStart();
  const [plan, setPlan, discard] = useEditedPlan(kind, forSite);
  const [editor, setEditor] = useState<EditorHandle | null>(null);
  const checking = useMutation({ mutationFn: (text: string) => checkPlan(kind, text) });
  const adopt = (text: string): void => {
    setPlan(text);
    checking.mutate(text);
  };
  const reading = useMutation({
    mutationFn: async (file: File) => {
      const bytes = await file.arrayBuffer();
      try {
        return new TextDecoder('utf-8', { fatal: true }).decode(bytes);
      } catch (cause) {
        throw new Error(d('plan.notUtf8', { name: file.name }), { cause });
      }
    },
    onSuccess: adopt,
  });
  if (!me.can(`${kind}.plan`)) return <Failed error={new ApiError(403, undefined)} />;

  const result = checking.data;
  const isCurrent = result?.plan === plan;
  const upload = /\bupload:([\w.-]+)/.exec(plan)?.[1];
  const folded = foldFindings<Finding>(result?.findings ?? [], (params) => ({
    message: d('plan.routine', params),
    remedy: d('plan.routineRemedy'),
  }));
  const { findings = [], routine = [] } = Object.groupBy(folded, ({ level, code = '' }) =>
    upload && level !== 'error' && routineCodes.includes(code) ? 'routine' : 'findings',
  );
  const errors = findings.filter(({ level }) => level === 'error').length;
  const isReady = isCurrent && errors === 0;
  const Draft = kind === 'migration' ? DraftMigration : DraftUpgrade;
  const empty =
    kind === 'migration' ? (
      <FromSheets onDraft={adopt} />
    ) : (
      <Empty title={p('empty')} icon={IconWand}>
        {p('empty.upgrade')}
      </Empty>
    );
  const editing = { ref: setEditor, value: plan, onChange: setPlan, empty };

  return (
    <Stack>
      <BackLink to={`/${kind}s`}>{t(`page.${kind}s`)}</BackLink>
      <PageTitle title={t(`launch.${kind}`)} />
      {/* A plan with instructions needs no commands or target, and its check names what it lacks. */}
      {forSite && !/\binstruction"?:/.test(plan) ? <Prerequisites service={kind} sites={[forSite]} /> : null}
      <Grid>
        <Grid.Col span={{ base: 12, md: 7 }}>
          <Section
            title={d('plan.step1')}
            actions={
              <>
                <Button
                  size="xs"
                  variant="default"
                  disabled={plan === ''}
                  leftSection={<IconDownload {...icon} />}
                  onClick={() => download(`${kind}.yaml`, plan, 'application/yaml')}
                >
                  {d('plan.download')}
                </Button>
                <FileButton
                  key={reading.submittedAt}
                  accept=".yaml,.yml,.json"
                  onChange={(file) => file && reading.mutate(file)}
                >
                  {(props) => (
                    <Button {...props} size="xs" variant="default" leftSection={<IconUpload {...icon} />}>
                      {d('plan.upload')}
                    </Button>
                  )}
                </FileButton>
                <Draft
                  variant={plan === '' && kind === 'upgrade' ? 'filled' : 'default'}
                  leftSection={<IconWand {...icon} />}
                  replaces={plan !== ''}
                  onDraft={adopt}
                />
              </>
            }
          >
            {reading.error ? <Refusal error={reading.error} /> : null}
            {kind === 'migration' ? (
              <MigrationEditor {...editing} onMapped={adopt} />
            ) : (
              <UpgradeEditor {...editing} />
            )}
          </Section>
        </Grid.Col>
        <Grid.Col span={{ base: 12, md: 5 }}>
          <Stack>
            <PlanSecrets plan={plan} isExpected={kind === 'migration'} />
            {upload ? <SourceUploads only={upload} /> : null}
            {kind === 'migration' && !upload ? (
              <Fold label={p('otherUploads')}>
                <SourceUploads />
              </Fold>
            ) : null}
            <Section
              title={d('plan.step2')}
              actions={
                <Button
                  size="xs"
                  variant={isReady ? 'default' : 'filled'}
                  disabled={plan.trim() === ''}
                  loading={checking.isPending}
                  onClick={() => checking.mutate(plan)}
                >
                  {d('plan.check')}
                </Button>
              }
            >
              {checking.error ? <Refusal error={checking.error} /> : null}
              {result ? (
                <Alert role="status" py="xs" color={isReady ? 'teal' : isCurrent ? 'red' : 'gray'}>
                  {isCurrent
                    ? d('plan.result', {
                        errors,
                        warnings: findings.filter(({ level }) => level === 'warning').length,
                      })
                    : d('plan.edited')}
                </Alert>
              ) : (
                <Text size="sm" c="dimmed">
                  {d(`plan.checkHint.${kind}`)}
                </Text>
              )}
              {editor && findings.length > 0 ? <Findings findings={findings} editor={editor} /> : null}
              {editor && routine.length > 0 ? (
                <Fold label={p('routineFindings', { n: routine.length })}>
                  <Findings findings={routine} editor={editor} />
                </Fold>
              ) : null}
            </Section>
            <Section title={d('plan.step3')}>
              {isReady && result.check ? <Summary check={result.check} /> : null}
              <Text size="sm" c="dimmed">
                {d(`plan.startHint.${kind}`)}
              </Text>
              {isReady ? (
                <FieldsForm
                  key={plan}
                  form={{
                    fields: [
                      {
                        kind: 'line',
                        name: 'ticket',
                        label: d('plan.ticket'),
                        hint: d('plan.ticketHint'),
                        optional: true,
                      },
                    ],
                    bodyOf: (values) => given(values, 'ticket'),
                  }}
                  button={d(`plan.start.${kind}`)}
                  send={(body, key) => startRun(kind, { ...body, plan }, key)}
                  onDone={(no) => {
                    void client.invalidateQueries({ queryKey: [`${kind}s`] });
                    void navigate({ to: `/${kind}s/$no`, params: { no } }).then(discard);
                  }}
                />
              ) : (
                <Group justify="flex-end">
                  <Button disabled>{d(`plan.start.${kind}`)}</Button>
                </Group>
              )}
            </Section>
          </Stack>
        </Grid.Col>
      </Grid>
    </Stack>
  );
};

export const NewMigrationPage = () => <Launch kind="migration" />;
export const NewUpgradePage = () => <Launch kind="upgrade" />;
