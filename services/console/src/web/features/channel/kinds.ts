import type { Channel, KindView } from './kind.ts';
import { usePhoneKind } from './kinds/phone.tsx';

/** Every kind of channel, in the order of the menu. */
export const useKinds = (): Partial<Record<Channel['kind'], KindView>> => ({
  cti: usePhoneKind(),
});
