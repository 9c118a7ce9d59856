/** The plan of an existing run, as a form field. Its editor is loaded when the form opens. */
import { lazy, Suspense } from 'react';
import type { Field } from '../../../parts/form/fields.ts';
import { Loading } from '../../../parts/state.tsx';

const editors = {
  migration: lazy(async () => ({ default: (await import('./migration-editor.tsx')).MigrationEditor })),
  upgrade: lazy(async () => ({ default: (await import('./upgrade-editor.tsx')).UpgradeEditor })),
};

export const planField = (kind: keyof typeof editors, initially: string): Field => {
  const Editor = editors[kind];
  return {
    kind: 'document',
    name: 'plan',
    label: '',
    initially,
    render: (input) => (
      <Suspense fallback={<Loading />}>
        <Editor {...input} />
      </Suspense>
    ),
  };
};
