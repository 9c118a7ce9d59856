/** Edits a file as a form, or as YAML. Both views work on the same text. */
import { Alert, Anchor, Group, SegmentedControl, Stack, Textarea } from '@mantine/core';
import type { FieldError } from '@perennial/client/client';
import { documentEditorMessages } from '@perennial/messages/platform/document-editor';
import { type ReactNode, type Ref, useImperativeHandle, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { useMessages, useT } from '../../i18n/hooks.ts';
import { changeDraft, type DocumentForm, openDraft } from './document-draft.ts';
import { FieldGrid, unplacedFaults } from './field-grid.tsx';
import { type Field, shownOf } from './fields.ts';
import type { Place } from './places.ts';

const lineHeight = 20;
const sourceStyle = {
  fontFamily: 'var(--mantine-font-family-monospace), var(--font-text)',
  fontSize: 12.5,
  lineHeight: `${lineHeight}px`,
};

export type EditorHandle = {
  /** The form's visible fields. Undefined while no form is shown. */
  places: readonly Place[] | undefined;
  showField: (name: string) => void;
  showLine: (line: number) => void;
};

export type EditorProps = {
  label: string;
  value: string;
  onChange: (text: string) => void;
  faults?: readonly FieldError[];
  /** Replaces the form while the text is empty. */
  empty?: ReactNode;
  ref?: Ref<EditorHandle>;
};

/** A form with fewer sections is short enough to scroll. */
const minSections = 6;

const SectionLinks = ({ headings }: { headings: readonly Field[] }) => {
  const links = useRef<HTMLDivElement>(null);
  const show = (label: string): void => {
    const heading = [...(links.current?.parentElement?.querySelectorAll('h2') ?? [])].find(
      (one) => one.textContent === label,
    );
    heading?.setAttribute('tabindex', '-1');
    heading?.focus();
    heading?.scrollIntoView({ block: 'center' });
  };
  if (headings.length < minSections) return null;
  return (
    <Group ref={links} gap={4}>
      {headings.map(({ name, label }) => (
        <Anchor
          component="button"
          type="button"
          key={name}
          size="sm"
          py={2}
          mr="sm"
          ta="left"
          onClick={() => show(label)}
        >
          {label}
        </Anchor>
      ))}
    </Group>
  );
};

/** `children` are shown above the fields, and `childrenPlace` says which part of the file they edit. */
export const DocumentEditor = (
  props: EditorProps & { form: DocumentForm; children?: ReactNode; childrenPlace?: Place },
) => {
  const { label, value, onChange, faults = [], empty, ref, form, children, childrenPlace } = props;
  const [t, s] = [useT(), useMessages(documentEditorMessages)];
  const [view, setView] = useState('form');
  const [draft, setDraft] = useState(() => openDraft(form, value));
  // The text was typed, uploaded or drafted since the form last wrote it.
  if (view === 'form' && draft.text !== value) setDraft(openDraft(form, value));
  const source = useRef<HTMLTextAreaElement>(null);
  const root = useRef<HTMLDivElement>(null);
  const shown = view === 'form' && 'values' in draft ? draft : undefined;
  const fields = shown ? form.fieldsOf(shown.file) : [];
  const places = shown && [
    ...(childrenPlace ? [childrenPlace] : []),
    ...shownOf(fields, shown.values).filter(({ kind }) => !['heading', 'note'].includes(kind)),
  ];
  const placesKey = places?.map((place) => `${place.name} ${place.label}`).join();
  // biome-ignore lint/correctness/useExhaustiveDependencies: the parent keeps the handle in state, so it must change only with the places
  useImperativeHandle(
    ref,
    () => ({
      places,
      showField: (name) => {
        // A column of a list may have the same name.
        const field = root.current?.querySelector(`[data-field="${name}"]:not([data-field] *)`);
        field?.scrollIntoView({ block: 'center' });
        field
          ?.querySelector<HTMLElement>(
            'input:not([type=hidden]), textarea, select, button:not([tabindex="-1"])',
          )
          ?.focus();
      },
      showLine: (line) => {
        flushSync(() => setView('yaml'));
        const lines = source.current?.value.split('\n') ?? [];
        const start = lines.slice(0, line - 1).reduce((sum, text) => sum + text.length + 1, 0);
        source.current?.focus();
        source.current?.setSelectionRange(start, start + (lines[line - 1]?.length ?? 0));
        source.current?.scrollTo({ top: (line - 6) * lineHeight, left: 0 });
      },
    }),
    [placesKey],
  );
  const elsewhere = unplacedFaults(fields, shown?.values ?? {}, faults);

  const content = (): ReactNode => {
    if (view === 'yaml')
      return (
        <Textarea
          ref={source}
          aria-label={s('source', { name: label })}
          rows={26}
          wrap="off"
          spellCheck={false}
          styles={{ input: sourceStyle }}
          value={value}
          onChange={({ currentTarget }) => onChange(currentTarget.value)}
        />
      );
    if (!shown)
      return (
        <Alert color="orange" role="status">
          {s('unreadable')}
        </Alert>
      );
    if (empty && value.trim() === '') return empty;
    const change = (name: string, text: string): void => {
      const next = changeDraft(form, shown, { [name]: text });
      setDraft(next);
      onChange(next.text);
    };
    return (
      <>
        <SectionLinks headings={shownOf(fields, shown.values).filter(({ kind }) => kind === 'heading')} />
        {children ? (
          <Stack gap="sm" data-field={childrenPlace?.name}>
            {children}
          </Stack>
        ) : null}
        <FieldGrid fields={fields} values={shown.values} faults={faults} onChange={change} />
      </>
    );
  };

  return (
    <Stack ref={root} gap="sm">
      <SegmentedControl
        size="xs"
        w="fit-content"
        aria-label={s('view')}
        value={view}
        onChange={setView}
        data={[
          { value: 'form', label: s('form') },
          { value: 'yaml', label: s('yaml') },
        ]}
      />
      {content()}
      {elsewhere.length === 0 ? null : (
        <Alert color="red" role="alert">
          {elsewhere.map(({ path, line, message }) => (
            <div key={`${path} ${message}`}>
              {shown ? message : line ? t('form.lineError', { line, what: message }) : `${path} ${message}`}
            </div>
          ))}
        </Alert>
      )}
    </Stack>
  );
};

/** A field named `document`, whose value is the YAML text. */
export const documentField = (label: string, initially: string, form: DocumentForm): Field => ({
  kind: 'document',
  name: 'document',
  label,
  initially,
  render: (input) => <DocumentEditor {...input} label={label} form={form} />,
});

export const yamlFile = (text = ''): Blob => new Blob([text], { type: 'application/yaml' });
