import { msg } from '@perennial/messages/message';
import type { GatesOf } from '../../gate.ts';
import type { meta } from './meta.ts';

export const gates: GatesOf<typeof meta> = {
  healthcheck: { reserved: msg('customization.ownGate') },
};
