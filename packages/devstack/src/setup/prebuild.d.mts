/** Builds nothing unless the sources have changed. `node` is the path of Node 24. @throws SetupFailure */
export function prebuild(root: string, node: string, signal?: AbortSignal): Promise<void>;
