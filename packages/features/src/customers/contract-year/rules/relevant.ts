type Line = {
  included?: boolean | undefined;
  used: number;
  obligations: readonly unknown[];
  evidence: readonly unknown[];
};

/** The services that were sold, or for which anything was owed or delivered. */
export const relevantServices = <T extends Line>(services: readonly T[]): T[] =>
  services.filter(
    ({ included, used, obligations, evidence }) =>
      included || used + obligations.length + evidence.length > 0,
  );

/** Counts only the services that were sold. There is no total if the contract names none. */
export const evidencedServices = (services: readonly Line[]): { done: number; total?: number } => {
  const evidenced = (lines: readonly Line[]): number =>
    lines.filter(({ evidence }) => evidence.length > 0).length;
  const sold = services.filter(({ included }) => included);
  return sold.length === 0 ? { done: evidenced(services) } : { done: evidenced(sold), total: sold.length };
};
