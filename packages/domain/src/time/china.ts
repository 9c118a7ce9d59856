export const startOfDay = (date: string): number => Date.parse(`${date}T00:00:00+08:00`);

export const dayAt = (at: number): string => new Date(at + 8 * 3_600_000).toISOString().slice(0, 10);
