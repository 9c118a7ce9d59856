import type { person as en } from '../../en/errors/person.ts';
import type { Translation } from '../../translate.ts';

export const person = {
  'person.notFound': '未找到人员 {person}。',
} satisfies Translation<typeof en>;
