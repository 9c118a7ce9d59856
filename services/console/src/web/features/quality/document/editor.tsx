/** Writes a new document, its draft, or its next revision. */
import { Paper, Stack } from '@mantine/core';
import type { ControlledDocument, DocumentRevision } from '@perennial/client/client';
import { trainingMessages, trainingPages } from '@perennial/features/quality/training/messages';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { getRouteApi, useNavigate } from '@tanstack/react-router';
import { Suspense, useRef } from 'react';
import { postForm } from '../../../api/client.ts';
import { useLocale, useMessages } from '../../../i18n/hooks.ts';
import { bind } from '../../../parts/form/bind.ts';
import { choicesOf, languages } from '../../../parts/form/choices.ts';
import type { Field, Values } from '../../../parts/form/fields.ts';
import { FieldsForm } from '../../../parts/form/form.tsx';
import { storeFile } from '../../../parts/form/upload.ts';
import { PageTitle } from '../../../parts/page-title.tsx';
import { Failed, Loading } from '../../../parts/state.tsx';
import { Markdown } from '../../desk/article/index.ts';
import { documentQuery, revisionQuery } from './queries.ts';
import { useSettingsFields } from './settings.ts';

const isText = ({ source }: Values): boolean => source === 'text';

const Editor = ({ document, base }: { document?: ControlledDocument; base?: DocumentRevision }) => {
  const s = useMessages(trainingPages);
  const r = useMessages(trainingMessages);
  const locale = useLocale();
  const settings = useSettingsFields();
  const [navigate, client] = [useNavigate(), useQueryClient()];
  const chosen = useRef<File | null>(null);

  const draft = base?.state === 'draft' ? base : undefined;
  const waiting = document?.control?.openCauses ?? [];
  const causes = choicesOf([...new Set([...(draft?.causes ?? []), ...waiting])]);
  const fields: Field[] = [
    { kind: 'line', name: 'title', label: r('field.title'), initially: base?.title },
    {
      kind: 'choice',
      name: 'source',
      label: s('source'),
      initially: base?.file ? 'file' : 'text',
      half: true,
      choices: choicesOf(['text', 'file'] as const, (one) => r(`field.${one}`)),
    },
    {
      kind: 'pick',
      name: 'language',
      label: s('language'),
      choices: languages,
      initially: base?.language ?? locale,
      half: true,
    },
    {
      kind: 'source',
      name: 'text',
      label: r('field.text'),
      hint: s('text.hint'),
      initially: base?.text,
      when: isText,
    },
    {
      kind: 'slot',
      name: 'preview',
      label: '',
      when: (values) => isText(values) && Boolean(values.text),
      render: ({ text = '', language = locale }) => (
        <Paper
          withBorder
          p="md"
          mah={320}
          tabIndex={0}
          role="region"
          aria-label={s('preview')}
          style={{ overflow: 'auto' }}
        >
          <Suspense>
            <Markdown text={text} lang={language} />
          </Suspense>
        </Paper>
      ),
    },
    {
      kind: 'file',
      name: 'file',
      label: r('field.file'),
      accept: '',
      when: (values) => !isText(values),
      optional: Boolean(base?.file),
      hint: base?.file ? s('file.kept', base.file) : s('file.hint'),
      onFile: (file) => {
        chosen.current = file;
      },
    },
    {
      kind: 'text',
      name: 'summary',
      label: r('field.summary'),
      initially: draft?.summary,
      optional: !base || draft?.number === 1,
    },
    {
      kind: 'many',
      name: 'causes',
      label: s('causes'),
      choices: causes,
      optional: true,
      initially: (draft?.causes ?? waiting).join('\n'),
      when: () => causes.length > 0,
    },
    {
      kind: 'date',
      name: 'effectiveOn',
      label: r('field.effectiveOn'),
      hint: s('effectiveOn.hint'),
      initially: draft?.effectiveOn,
      optional: true,
      half: true,
    },
    {
      kind: 'flag',
      name: 'retraining',
      label: r('field.retraining'),
      hint: s('retraining.hint'),
      optional: true,
      initially: draft?.retraining === false ? '' : 'true',
    },
    ...(document ? [] : [{ kind: 'heading', name: 'control', label: s('settings') } as const, ...settings]),
  ];
  const open = async (no: string | undefined, revision?: number) => {
    await client.invalidateQueries({ queryKey: ['training'] });
    await (no === undefined
      ? navigate({ to: '/training', search: { tab: 'documents' } })
      : navigate({ to: '/documents/$no', params: { no }, search: revision ? { revision } : {} }));
  };
  return (
    <Stack maw={880}>
      <PageTitle title={document ? s('document.editing', document) : s('document.add')} />
      <FieldsForm
        form={bind(fields, undefined)}
        button={s('document.save')}
        edits={document && `document/${document.no}`}
        send={async ({ source, file: _, ...values }, idempotencyKey, ifMatch) => {
          const file = source === 'file' && chosen.current ? await storeFile(chosen.current) : undefined;
          const body = { effectiveOn: null, causes: [], ...values, file };
          return document
            ? postForm('/v1/documents/{no}/draft', {
                ifMatch,
                params: { no: document.no },
                body: { ...body, rev: document.rev },
              })
            : postForm('/v1/documents', { body, idempotencyKey });
        }}
        onDone={({ no, revisions }) => void open(no, revisions.length)}
        onBack={() => void open(document?.no)}
      />
    </Stack>
  );
};

export const NewDocumentPage = () => <Editor />;

export const EditDocumentPage = () => {
  const { no } = getRouteApi('/documents/$no/edit').useParams();
  const { data: document, error } = useQuery({ ...documentQuery(no), gcTime: 0 });
  const number = (
    document?.revisions.findLast(({ state }) => state !== 'discarded') ?? document?.revisions.at(-1)
  )?.number;
  const base = useQuery({ ...revisionQuery(no, number ?? 0), enabled: number !== undefined });
  if (document && base.data && base.isFetchedAfterMount)
    return <Editor document={document} base={base.data} />;
  return (error ?? base.error) ? <Failed error={error ?? base.error} /> : <Loading />;
};
