import type { DeliveryTranslate } from '@perennial/messages/delivery/pages';
import { type Codec, type Field, linesOf } from '../../../parts/form/fields.ts';

/** A list of ids, typed with commas or spaces between them. */
export const idList: Codec = {
  read: (value) => [value].flat().join(', '),
  write: (text) => text.split(/[\s,，;；、]+/).filter(Boolean),
};

export const evidenceField = (d: DeliveryTranslate): Field => ({
  kind: 'rows',
  name: 'evidence',
  label: d('change.evidence'),
  hint: d('change.evidenceHint'),
  add: d('change.addEvidence'),
  columns: [
    { kind: 'line', name: 'what', label: d('change.tested') },
    { kind: 'line', name: 'result', label: d('change.result') },
    {
      kind: 'files',
      name: 'attachments',
      label: d('change.files'),
      optional: true,
      codec: { read: String, write: linesOf },
    },
  ],
});
