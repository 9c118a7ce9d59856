import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { encodeLogin } from '@perennial/domain/delivery/site-data/database-url';
import { type AgentConfig, agentConfig } from '@perennial/domain/delivery/upgrade/agent/schema';
import { fileText } from '@perennial/domain/input/file-text';

const parseJson = (bytes: Uint8Array): unknown => {
  const text = fileText(bytes);
  if (text === undefined) throw new Error('The file is neither UTF-8 nor UTF-16. Save it as UTF-8.');
  try {
    return JSON.parse(text, (_, value: unknown) => (typeof value === 'string' ? encodeLogin(value) : value));
  } catch (cause) {
    if (!(cause instanceof SyntaxError) || !text.includes('\\')) throw cause;
    throw new Error(`${cause.message}. Write each backslash twice, as in "D:\\\\erp".`, { cause });
  }
};

const platformFaults = ({ folder, facts }: AgentConfig, platform: string): string[] => {
  if (platform !== 'win32')
    return folder.startsWith('/') ? [] : [`/folder: ${folder} is a Windows path, but this is ${platform}.`];
  return [
    ...(existsSync(folder) ? [] : [`/folder: ${folder} does not exist. Name a folder such as "D:\\\\erp".`]),
    ...(facts === undefined ? [] : ['/facts: Scripts are not supported on Windows. Remove this field.']),
  ];
};

/** Rejects with every faulty field. */
export const readConfig = async (file: string, platform: string = process.platform): Promise<AgentConfig> => {
  const parsed = agentConfig.safeParse(parseJson(await readFile(file)));
  const faults = parsed.success
    ? platformFaults(parsed.data, platform)
    : parsed.error.issues.map(({ path, message }) => `/${path.join('/')}: ${message}`);
  if (parsed.success && faults.length === 0) return parsed.data;
  throw new Error(faults.join('\n'));
};
