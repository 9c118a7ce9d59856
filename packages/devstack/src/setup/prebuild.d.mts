/** Builds nothing unless the sources have changed. @throws SetupFailure */
export function prebuild(root: string, signal?: AbortSignal): Promise<void>;
