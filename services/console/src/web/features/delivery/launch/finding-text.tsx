/** A finding's sentence, in which the quoted keys of the plan or the site become links to their fields. */
import { Anchor, Code } from '@mantine/core';
import { planFormMessages } from '@perennial/messages/delivery/plan-form';
import { Fragment, type ReactNode } from 'react';
import { useMessages } from '../../../i18n/hooks.ts';
import type { EditorHandle } from '../../../parts/form/document-editor.tsx';
import { type Place, placeOfKey } from '../../../parts/form/places.ts';
import { TextLink } from '../../../parts/links.tsx';

export const FieldLink = ({ place, editor }: { place: Place; editor: EditorHandle }) => (
  <Anchor
    component="button"
    type="button"
    size="sm"
    underline="always"
    onClick={() => editor.showField(place.name)}
  >
    {place.label}
  </Anchor>
);

export const FindingText = ({ text, editor }: { text: string; editor: EditorHandle }) => {
  const p = useMessages(planFormMessages);
  const linkTo = (key: string): ReactNode => {
    if (key === 'target' || key === 'maintenance' || key === 'installed')
      return (
        <TextLink to="/admin" search={{ tab: 'sites' }} target="_blank" inherit underline="always">
          {p(`siteField.${key}`)}
        </TextLink>
      );
    // Columns are mapped in the list of tables.
    const place = placeOfKey(editor.places ?? [], key === 'columns' ? 'tables' : key);
    return place ? <FieldLink place={place} editor={editor} /> : <Code>{key}</Code>;
  };
  return [...text.matchAll(/`([^`]+)`|[^`]+|`/g)].map(({ 0: part, 1: key, index }) => (
    <Fragment key={index}>{key === undefined ? part : linkTo(key)}</Fragment>
  ));
};
