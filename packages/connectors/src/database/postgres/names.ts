/** What `json_agg` answers for a list of names; nothing where there are none. */
export const names = (json: string | null | undefined): string[] => {
  const list: unknown = JSON.parse(json ?? '[]');
  return Array.isArray(list) ? list.map(String) : [];
};
