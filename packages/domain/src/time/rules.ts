export type DateRange = { from: string; to: string };
