/** Every setting with its default and description, read from the schemas that validate it. */
import { z } from 'zod';
import { processes, processNames } from '../run/processes.ts';

export type Setting = {
  name: string;
  description: string;
  required: boolean;
  /** Absent when there is none, or when it differs between processes; the description then says more. */
  default?: string;
  readBy: string[];
};

const optional = (description: string) => z.string().optional().describe(description);

/** The CLI reads these in its env.ts without zod, which would slow down every command. */
export const cliSettings = {
  PERENNIAL_DATA: optional('Data folder of a local stack, like `--data`.'),
  PERENNIAL_INTAKE: optional("URL of intake, like `--intake`; by default the local stack's."),
  PERENNIAL_REPORTING: optional("URL of reporting, like `--reporting`; by default the local stack's."),
  PERENNIAL_NOTIFICATION: optional(
    "URL of notification, like `--notification`; by default the local stack's.",
  ),
  PERENNIAL_KEY: optional('API key, like `--key`.'),
  PERENNIAL_PASSWORD: optional('Password for `perennial login` in scripts.'),
  PERENNIAL_CONDA_MIRROR: optional(
    'URL of a mirror of the conda-forge channel, from which MongoDB is downloaded.',
  ),
  PERENNIAL_TEMPORAL_UI_WRITE: z
    .string()
    .default('off')
    .describe('`on` lets the Temporal UI of `perennial up` signal, reset, cancel and terminate workflows.'),
  XDG_CONFIG_HOME: z
    .string()
    .default('~/.config')
    .describe('`perennial login` saves sessions in its `perennial` folder.'),
  XDG_CACHE_HOME: z
    .string()
    .default('~/.cache')
    .describe('The installed package downloads Temporal and MongoDB into its `perennial` folder.'),
};

/** The default as it would be typed, that is before any transform. */
const defaultOf = (schema: z.core.$ZodType): string | undefined => {
  if (schema instanceof z.ZodDefault) return String(schema.def.defaultValue) || undefined;
  return schema instanceof z.ZodPipe ? defaultOf(schema.in) : undefined;
};

/** Required settings come first. @throws Error for a setting without a description. */
export const catalogueOf = (shapes: Record<string, Record<string, z.ZodType>>): Setting[] => {
  const uses = Object.entries(shapes).flatMap(([reader, shape]) =>
    Object.entries(shape).map(([name, schema]) => ({ name, reader, schema })),
  );
  return [...Map.groupBy(uses, ({ name }) => name)]
    .map(([name, all]): Setting => {
      const description = all.find(({ schema }) => schema.description)?.schema.description;
      if (!description)
        throw new Error(`the setting ${name} has no description; add .describe() to its schema`);
      const defaults = new Set(all.map(({ schema }) => defaultOf(schema)));
      return {
        name,
        description,
        required: all.some(({ schema }) => !schema.safeParse(undefined).success),
        default: defaults.size === 1 ? [...defaults][0] : undefined,
        readBy: all.map(({ reader }) => reader),
      };
    })
    .sort((a, b) => Number(b.required) - Number(a.required) || (a.name < b.name ? -1 : 1));
};

export const serviceSettings = (): Setting[] =>
  catalogueOf(Object.fromEntries(processNames.map((name) => [name, processes[name].settings])));
