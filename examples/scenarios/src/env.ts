/** What a site's ERP is told by whoever starts it; never on a command line, where anybody on the machine reads it. */
export const settings = {
  database: process.env.ERP_DATABASE_URL ?? '',
  port: Number(process.env.ERP_PORT ?? ''),
};

/** What a started product, or a site's ERP, inherits. */
export const environment = process.env;
