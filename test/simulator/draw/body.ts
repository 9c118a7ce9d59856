/** Fills in a request from its JSON Schema, so that a new route or field needs no code here. */
import * as fc from 'fast-check';
import { isObject, type Json, type JsonObject } from '../json.ts';
import { relative } from '../times.ts';
import { send } from '../world/client.ts';
import type { Schema } from '../world/openapi.ts';
import { contractOf, fillers, usualFields } from './fields.ts';
import { type Filler, offered, type Scene } from './scene.ts';
import { newRelease } from './upgrades.ts';

/** `form` is the route, or within it the name of a step. */
type Field = { scene: Scene; form: string; name: string };

const fillerOf = ({ form, name }: Field): Filler | undefined => {
  const parts = form.split('/');
  const endings = parts.map((_, i) => parts.slice(i).join('/'));
  return [...endings.map((ending) => `${ending} ${name}`), name].map((key) => fillers[key]).find(Boolean);
};

const drawText = ({ dice }: Scene, { format, pattern }: Schema): string => {
  if (format === 'date') return relative('day', dice.between(-20, 20));
  if (format === 'date-time') return relative('minute', dice.between(-60, 60));
  return pattern && !/\(\?|\\p/i.test(pattern)
    ? dice.roll(fc.stringMatching(new RegExp(pattern)))
    : dice.text();
};

/** The command of a step in a list of them. */
const commandOf = ({ properties: { command, action } = {} }: Schema): string | undefined => {
  const [only, ...others] = (command ?? action)?.enum ?? [];
  return typeof only === 'string' && others.length === 0 ? only : undefined;
};

/** Undefined if the person has nothing to enter into a required field. */
const drawObject = async (field: Field, object: Schema): Promise<JsonObject | undefined> => {
  const { properties = {}, required = [] } = object;
  const { scene } = field;
  const form = commandOf(object) ?? field.form;
  const values: JsonObject = {};
  for (const [name, schema] of Object.entries(properties)) {
    if (!required.includes(name) && !scene.dice.chance(usualFields.has(name) ? 97 : 18)) continue;
    const value = await drawValue({ scene, form, name }, schema);
    if (value !== undefined) values[name] = value;
    else if (required.includes(name)) return undefined;
  }
  return values;
};

/** Of a ticket's steps, those that its page offers. */
const offeredVariants = ({ record: { offer } }: Scene, variants: Schema[]): Schema[] => {
  const commands = isObject(offer) && Array.isArray(offer.commands) ? offer.commands : undefined;
  return variants.filter((variant) => {
    const command = commandOf(variant);
    return !commands || !command || ['reply', 'fix', ...commands].includes(command);
  });
};

const drawBySchema = async (field: Field, schema: Schema): Promise<Json | undefined> => {
  const { dice } = field.scene;
  const { items, minItems = 1, maxItems = 2, minimum = 1, maximum = 100 } = schema;
  const variant = dice.pick(offeredVariants(field.scene, schema.anyOf ?? schema.oneOf ?? []));
  if (variant) return drawBySchema(field, variant);
  if (schema.enum) return dice.pick(schema.enum);
  const [type] = [schema.type].flat();
  if (type === 'object') return drawObject(field, schema);
  if (type === 'string') return drawText(field.scene, schema);
  if (type === 'boolean') return dice.chance(50);
  if (type === 'integer' || type === 'number')
    return dice.between(Math.max(1, minimum), Math.min(maximum, 100));
  if (!items) return undefined;
  const list: (Json | undefined)[] = [];
  const length = dice.between(Math.max(1, minItems), Math.max(minItems, Math.min(maxItems, 2)));
  while (list.length < length) list.push(await drawBySchema(field, items));
  return [...new Set(list.filter((item) => item !== undefined))];
};

const drawValue = async (field: Field, schema: Schema): Promise<Json | undefined> => {
  const filler = fillerOf(field);
  // A list of choices goes before what the field's name alone suggests.
  if (!filler || (schema.enum && filler === fillers[field.name])) return drawBySchema(field, schema);
  const value = await filler(field.scene);
  return schema.type === 'array' && value !== undefined && !Array.isArray(value) ? [value] : value;
};

/** A person edits a contract's file, and does not write it anew. */
const amendedContract: Filler = async (scene) => {
  const { world, person, dice } = scene;
  const source = (await send(world, person, `/v1/contracts/${(await contractOf(scene))?.id}/source`)).json;
  const file = isObject(source) && isObject(source.file) ? source.file : undefined;
  const annualFee = { currency: 'CNY', amount: dice.fee() * 100 };
  return file && { ...file, annualFee, otherClauses: [{ title: dice.text(), text: dice.text() }] };
};

const editedPlan: Filler = async (scene) => {
  const file = scene.dice.pick(await offered(scene, '/v1/service-plans'))?.file;
  return isObject(file) ? { ...file, paymentDays: scene.dice.between(1, 60) } : undefined;
};

const wholeBodies: Record<string, Filler> = {
  'POST /v1/contracts': amendedContract,
  'POST /v1/service-plans': editedPlan,
  'POST /v1/releases': newRelease,
};

export const drawBody = async (scene: Scene): Promise<Json | undefined> => {
  const { route, path, body } = scene.operation;
  const whole = wholeBodies[route];
  return whole ? whole(scene) : body && drawBySchema({ scene, form: path, name: '' }, body);
};
