import { deliveryMessages } from '@perennial/messages/delivery';
import { explain } from '@perennial/messages/explain';
import { useMessages } from './hooks.ts';

export const useExplain = (titles?: ReadonlyMap<string, string>): ((text: string) => string) => {
  const d = useMessages(deliveryMessages);
  return (text) => explain(d, text, titles);
};
