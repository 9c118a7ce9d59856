import { useQuery } from '@tanstack/react-query';

/** Returns a test of whether `typed` spells a name in `text`. The dictionary is loaded once `search` could be pinyin. */
export const usePinyin = (search: string): ((text: string, typed: string) => boolean) => {
  const { data } = useQuery({
    queryKey: ['pinyin'],
    queryFn: () => import('@perennial/domain/platform/search/pinyin'),
    enabled: /^[a-z]/i.test(search),
    staleTime: Infinity,
    structuralSharing: false,
  });
  return (text, typed) => data?.pinyinMatcher(typed)(text) !== undefined;
};
