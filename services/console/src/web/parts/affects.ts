/** The form fields in which a release or regulation names the controlled documents and courses that it affects. */

import { deliveryMessages } from '@perennial/messages/delivery/pages';
import { useQuery } from '@tanstack/react-query';
import { coursesQuery, documentsQuery } from '../api/training.ts';
import { useMessages } from '../i18n/hooks.ts';
import type { Choice, Field } from './form/fields.ts';

export const useAffectsFields = (): Field[] => {
  const d = useMessages(deliveryMessages);
  const documents = useQuery(documentsQuery).data?.items ?? [];
  const courses = useQuery(coursesQuery).data?.items ?? [];
  const field = (name: 'documents' | 'courses', choices: Choice[]): Field => ({
    kind: 'many',
    name: `affects.${name}`,
    label: d(`affects.${name}`),
    choices,
    optional: true,
    half: true,
  });
  return [
    field(
      'documents',
      documents.map(({ no, title }) => ({ value: no, label: `${no} ${title}` })),
    ),
    field(
      'courses',
      courses.map(({ id, title }) => ({ value: id, label: title })),
    ),
  ];
};
