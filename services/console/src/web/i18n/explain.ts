import { explain } from '@perennial/messages/delivery/explain';
import { deliveryMessages } from '@perennial/messages/delivery/pages';
import { useSiteNames } from '../api/directory.ts';
import { useMessages } from './hooks.ts';

export const useExplain = (titles?: ReadonlyMap<string, string>): ((text: string) => string) => {
  const named = useSiteNames();
  const d = useMessages(deliveryMessages);
  return (text) => named(explain(d, text, titles));
};
