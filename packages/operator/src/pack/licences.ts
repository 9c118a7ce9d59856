import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

const sectionOf = (folder: string): string => {
  const { name, version, license }: Record<string, string | undefined> = JSON.parse(
    readFileSync(join(folder, 'package.json'), 'utf8'),
  );
  const texts = readdirSync(folder, { withFileTypes: true })
    .filter((file) => file.isFile() && /^(licen[cs]e|copying|notice)/i.test(file.name))
    .map((file) => readFileSync(join(folder, file.name), 'utf8').trim());
  return [`## ${name} ${version} (${license ?? 'see below'})`, ...texts].join('\n\n');
};

/** The folders of the npm packages that these modules belong to. All paths are absolute. */
export const packageFolders = (modules: string[]): string[] => [
  ...new Set(modules.flatMap((path) => /^\/.*\/node_modules\/(@[^/]+\/)?[^/]+/.exec(path)?.[0] ?? [])),
];

/** The licence texts of the packages that these modules, given as absolute paths, belong to. */
export const licencesOf = (modules: string[]): string => {
  const sections = [...new Set(packageFolders(modules).map(sectionOf))].sort();
  return `# Licences of bundled packages\n\nThose of the console are in services/console/dist/licences.md.\n\n${sections.join('\n\n')}\n`;
};
