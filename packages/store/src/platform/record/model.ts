/** The mongoose models of the record types. */
import type { RecordType } from '@perennial/domain/platform/record/define';
import type { Connection, Model, Schema as ModelSchema, Mongoose, mongo } from 'mongoose';
import type { RecordRow } from './row.ts';

const schemaOf = ({ Schema }: Mongoose, { name, indexes = [] }: RecordType): ModelSchema<RecordRow> =>
  new Schema<RecordRow>(
    {
      _id: String,
      tenant: { type: String, required: true },
      customer: String,
      isOpen: { type: Boolean, required: true },
      ...Object.fromEntries(indexes.map((field) => [field, String])),
      [name]: { type: Schema.Types.Mixed, required: true },
    },
    // The store's set-up creates collections and indexes. During an outage a call must fail, not wait in a buffer.
    { autoCreate: false, autoIndex: false, bufferCommands: false, minimize: false, versionKey: false },
  );

/** Loaded on first use, since some processes never read a record. */
let loading: Promise<Mongoose> | undefined;

export type ModelOf = (type: RecordType, collection: string) => Promise<Model<RecordRow>>;

/** Models share the store's client, and so its transactions. Mongoose accepts only a client that has connected. */
export const modelsOn = (client: mongo.MongoClient): ModelOf => {
  let connection: Connection | undefined;
  return async (type, collection) => {
    loading ??= import('mongoose').then((loaded) => loaded.default);
    const mongoose = await loading;
    connection ??= new mongoose.Mongoose().createConnection();
    if (!connection.db) await client.connect();
    // Another call may have got here first.
    if (!connection.db) connection.setClient(client);
    const known: Model<RecordRow> | undefined = connection.models[collection];
    return (
      known ?? connection.model<RecordRow, Model<RecordRow>>(collection, schemaOf(mongoose, type), collection)
    );
  };
};
