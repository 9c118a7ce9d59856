/** A form's values. They are saved as a draft for this user until the form is submitted. */
import { use, useRef, useState } from 'react';
import { type Me, useMe } from '../../api/me.ts';
import { DialogTitle } from '../dialog.tsx';
import { clearDrafts, readDraft, writeDraft } from '../drafts.ts';
import { draftOf, type FormState } from './draft.ts';
import { type Field, initialValues } from './fields.ts';
import { usePrefill } from './start.ts';

const pageOf = ({ tenant, id }: Me): string => `${tenant}/${id}/form${location.pathname} `;

/** For a page whose form has `keepDraft`. */
export const clearPageDrafts = (me: Me): void => clearDrafts(pageOf(me));

/** `names` tell the form apart from the others on its page. `edits` replaces the dialog's title, which a rename changes. */
export const useFormState = (
  fields: readonly Field[],
  edits: string | undefined,
  names: readonly (string | undefined)[],
) => {
  const [me, title, prefill] = [useMe(), use(DialogTitle), usePrefill(fields)];
  const [name] = useState(() => {
    const search = [...new URLSearchParams(location.search)].filter(
      ([key]) => !/^(start$|for[A-Z])/.test(key),
    );
    return pageOf(me) + JSON.stringify([search, prefill, edits ?? title, fields[0]?.name, ...names]);
  });
  const opened = (draft?: FormState): FormState => ({
    values: { ...initialValues(fields), ...prefill, ...draft?.values },
    base: { ...initialValues(fields), ...draft?.base },
    key: draft?.key ?? crypto.randomUUID(),
  });
  const [restored, setRestored] = useState(() => readDraft<FormState>(name));
  const [state, setState] = useState(() => opened(restored));
  // An upload reports its result later, when other fields may have changed.
  const latest = useRef(state);
  const show = (next: FormState): void => {
    latest.current = next;
    setState(next);
  };
  const deleteDraft = (): void => {
    writeDraft(name, undefined);
    setRestored(undefined);
  };
  return {
    ...state,
    isRestored: restored !== undefined,
    update: (edit: (before: FormState) => Partial<FormState>): void => {
      show({ ...latest.current, ...edit(latest.current), key: crypto.randomUUID() });
      writeDraft(name, draftOf(fields, latest.current));
    },
    deleteDraft,
    reset: (): void => {
      deleteDraft();
      show(opened());
    },
  };
};
