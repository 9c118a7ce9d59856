export const person = {
  'person.notFound': 'Person {person} does not exist.',
} as const;
