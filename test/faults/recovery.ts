/** How long a test waits for recovery from a fault before it gives up. It is generous, because it measures nothing. */
export const recoveryMs = 180_000;
