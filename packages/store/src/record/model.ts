/** The mongoose models of the record types. */
import type { RecordType } from '@perennial/domain/record/define';
import mongoose, { type Model, type mongo, Schema } from 'mongoose';
import type { RecordRow } from './row.ts';

const schemaOf = ({ name, indexes = [] }: RecordType): Schema<RecordRow> =>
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

export type ModelOf = (type: RecordType, collection: string) => Promise<Model<RecordRow>>;

/** Models share the store's client, and so its transactions. Mongoose accepts only a client that has connected. */
export const modelsOn = (client: mongo.MongoClient): ModelOf => {
  const connection = new mongoose.Mongoose().createConnection();
  return async (type, collection) => {
    if (!connection.db) await client.connect();
    // Another call may have got here first.
    if (!connection.db) connection.setClient(client);
    const known: Model<RecordRow> | undefined = connection.models[collection];
    return known ?? connection.model<RecordRow, Model<RecordRow>>(collection, schemaOf(type), collection);
  };
};
