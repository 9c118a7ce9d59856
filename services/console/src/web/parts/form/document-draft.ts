/** The state of a form over YAML text. The text is what gets saved, and the form changes only what the user changes. */
import { editYaml, readYaml } from '@perennial/domain/input/yaml/edit';
import { bind, type Json } from './bind.ts';
import { type Field, initialValues, type Values } from './fields.ts';

export type DocumentForm = {
  /** Named by their paths in the model. */
  fieldsOf: (file: Json) => readonly Field[];
  /** Converts the file to the shape that the fields edit. It throws for a file that they cannot show. */
  toModel?: (file: Json) => Json;
  toFile?: (model: Json) => Json;
};

/** `base`, `file` and `model` are as they were when the form opened. `text` includes the `values`. */
export type Draft = { text: string; base: string; file: Json; model: Json; values: Values };

export const openDraft = (form: DocumentForm, text: string): Draft | { text: string; error: unknown } => {
  try {
    const file = readYaml(text);
    const model = form.toModel?.(file) ?? file;
    return { text, base: text, file, model, values: initialValues(bind(form.fieldsOf(file), model).fields) };
  } catch (error) {
    return { text, error };
  }
};

export const changeDraft = (
  { fieldsOf, toFile = (model) => model }: DocumentForm,
  draft: Draft,
  changes: Values,
): Draft => {
  const { base, file, model } = draft;
  const values = { ...draft.values, ...changes };
  const edited = bind(fieldsOf(file), model).bodyOf(values);
  return { ...draft, values, text: editYaml(base, toFile(model), toFile(edited)) };
};
