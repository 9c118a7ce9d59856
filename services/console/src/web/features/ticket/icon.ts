export const icon = { 'size': 16, 'stroke': 1.75, 'aria-hidden': true } as const;
