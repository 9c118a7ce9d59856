/** The URL of another database on the same server, with the same credentials. */
export const withDatabase = (server: string, database: string): string => {
  const url = new URL(server);
  url.pathname = `/${encodeURIComponent(database)}`;
  return url.href;
};
