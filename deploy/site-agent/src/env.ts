export const searchPath: string | undefined = process.env.PATH;
