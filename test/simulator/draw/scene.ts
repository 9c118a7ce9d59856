/** The situation in which a person fills in a form. */
import { isObject, type Json, type JsonObject } from '../json.ts';
import { send } from '../world/client.ts';
import type { Customer, Person, World } from '../world/model.ts';
import type { Operation } from '../world/openapi.ts';
import type { Dice } from './dice.ts';

export type Scene = {
  world: World;
  dice: Dice;
  person: Person;
  operation: Operation;
  /** The customer whom the request is about. */
  customer: Customer;
  /** The route's path, with its parameters filled in. */
  path: string;
  /** The record that the route acts on, as it is listed. */
  record: JsonObject;
};

/** Undefined leaves the field out. */
export type Filler = (scene: Scene) => Promise<Json | undefined> | Json | undefined;

/** What a list shows to the person. Empty if they may not read it. */
export const offered = async (
  { world, person }: Pick<Scene, 'world' | 'person'>,
  path: string,
): Promise<JsonObject[]> => {
  const { ok, json } = await send(world, person, path);
  return ok && isObject(json) && Array.isArray(json.items) ? json.items.filter(isObject) : [];
};
