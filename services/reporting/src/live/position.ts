import { invalidField } from '@perennial/domain/errors';
import { msg } from '@perennial/messages/message';

/** The position an event id stands for. Ids are ours: anything but a non-negative integer is a 422. */
export const positionOf = (id: string | undefined, path: string): number => {
  if (id === undefined || id === '') return 0;
  const position = Number(id);
  if (/^\d{1,16}$/.test(id) && Number.isSafeInteger(position)) return position;
  throw invalidField(path, 'invalid', msg('request.badEventId'));
};
