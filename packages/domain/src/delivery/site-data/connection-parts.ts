import { unescape as decode } from 'node:querystring';

/** `DATABASE_URL` in parts, for clients that take no URL. The prefix keeps them from reconfiguring an application. */
export const connectionParts = (address = ''): Record<string, string> => {
  const url = URL.parse(address);
  if (!url) return {};
  const part = (parameter: string, value: string): string => url.searchParams.get(parameter) ?? decode(value);
  return {
    PERENNIAL_DB_HOST: part('host', url.hostname.replace(/^\[|\]$/g, '')),
    PERENNIAL_DB_PORT: part('port', url.port || (url.protocol.startsWith('postgres') ? '5432' : '3306')),
    PERENNIAL_DB_USER: part('user', url.username),
    PERENNIAL_DB_PASSWORD: part('password', url.password),
    PERENNIAL_DB_NAME: part('dbname', url.pathname.slice(1)),
  };
};
