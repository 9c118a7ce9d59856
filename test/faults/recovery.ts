/**
 * How long what follows a kill is waited for. A process that dies inside a transaction leaves its rows locked until the
 * store ends it, a minute later; its own start and the pauses between attempts come on top.
 */
export const recoveryMs = 180_000;
