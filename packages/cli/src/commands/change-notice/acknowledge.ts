import type { acknowledgeBody } from '@perennial/domain/change-notice/schema';
import type { BodyOption } from '../body.ts';

export const acknowledgeOptions: readonly BodyOption<(typeof acknowledgeBody)['_input']>[] = [
  { to: 'note', flags: '--note <text>', help: 'who said so, and how' },
];
