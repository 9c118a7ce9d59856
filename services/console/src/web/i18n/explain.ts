import { explain } from '@perennial/messages/explain';
import { useDeliveryT } from './delivery.ts';

export const useExplain = (titles?: ReadonlyMap<string, string>): ((text: string) => string) => {
  const d = useDeliveryT();
  return (text) => explain(d, text, titles);
};
