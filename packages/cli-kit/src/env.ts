/** The one place of the CLI that reads the environment. An empty value counts as unset. */
import { join } from 'node:path';

export type Settings = {
  intake?: string;
  reporting?: string;
  notification?: string;
  key?: string;
  /** Data folder of a local stack. */
  data?: string;
  /** For `login`. Never an argument, which every process on the machine could read. */
  password?: string;
  /** The user's configuration folder. Absent without a home folder. */
  configDir?: string;
  lang: 'zh-CN' | 'en';
  color: boolean;
};

type Environment = Record<string, string | undefined>;

export const settingsOf = (env: Environment): Settings => {
  const { PERENNIAL_INTAKE, PERENNIAL_REPORTING, PERENNIAL_NOTIFICATION, PERENNIAL_KEY, PERENNIAL_PASSWORD } =
    env;
  const config = env.XDG_CONFIG_HOME || (env.HOME ? join(env.HOME, '.config') : undefined);
  return {
    ...(PERENNIAL_INTAKE ? { intake: PERENNIAL_INTAKE } : {}),
    ...(PERENNIAL_REPORTING ? { reporting: PERENNIAL_REPORTING } : {}),
    ...(PERENNIAL_NOTIFICATION ? { notification: PERENNIAL_NOTIFICATION } : {}),
    ...(PERENNIAL_KEY ? { key: PERENNIAL_KEY } : {}),
    ...(PERENNIAL_PASSWORD ? { password: PERENNIAL_PASSWORD } : {}),
    ...(env.PERENNIAL_DATA ? { data: env.PERENNIAL_DATA } : {}),
    ...(config ? { configDir: join(config, 'perennial') } : {}),
    lang: /^zh/i.test(env.LC_ALL || env.LC_MESSAGES || env.LANG || '') ? 'zh-CN' : 'en',
    color: !env.NO_COLOR && env.TERM !== 'dumb',
  };
};

export const settings = settingsOf(process.env);
