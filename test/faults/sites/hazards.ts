/** What else a site's server may be doing. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';

const insert = "INSERT INTO lot (code) VALUES ('prepared')";
const prepare = {
  mysql: `XA START 'mes'; ${insert}; XA END 'mes'; XA PREPARE 'mes'`,
  postgresql: `BEGIN; ${insert}; PREPARE TRANSACTION 'mes'`,
};

/** A backup locks the whole server for half a minute, as soon as the users are offline. */
const backup = async ({ engine, root }, _, folder, closing) => {
  const session = await engine.connect(root);
  const timer = setInterval(() => {
    if (!existsSync(join(folder, 'was-offline'))) return;
    clearInterval(timer);
    void session.query('FLUSH TABLES WITH READ LOCK; DO sleep(30); UNLOCK TABLES');
  }, 200);
  closing.push(session.close, () => clearInterval(timer));
};

/** Each is called with the server, the site's id and folder, and the list of what to close. */
export const hazards = {
  prepared: ({ engine, query, urlOf }, id) => query(urlOf(id), prepare[engine.name]),
  undecided: async ({ engine, admin }, id) => {
    await admin.query(`CREATE DATABASE second_${id}`);
    await admin.query(
      `GRANT ALL ON ${engine.name === 'mysql' ? `second_${id}.*` : `DATABASE second_${id}`} TO ${id}`,
    );
  },
  // The administrator has SYSTEM_USER on MySQL 8.
  definer: async ({ query, urlOf }, id) => {
    await query(urlOf(id), 'CREATE TRIGGER admins BEFORE DELETE ON receipt FOR EACH ROW DO 1');
    await query(urlOf(id), `GRANT SUPER /*!80200 , SET_ANY_DEFINER */ ON *.* TO ${id}`);
  },
  backup,
};
