/** The line that follows the backup command in a shell script. */
export const reportLine = (url: string): string => `curl -fsS -X POST "${url}?exitCode=$?"`;
