// Run by mongosh: initiates the replica set and creates its users. It can be repeated, also after an interruption.
const { MONGODB_MEMBER, MONGODB_PASSWORD, MONGODB_ROOT_PASSWORD } = process.env;
const admin = db.getSiblingDB('admin');

if (!admin.hello().setName) rs.initiate({ _id: 'perennial', members: [{ _id: 0, host: MONGODB_MEMBER }] });
for (let waitedMs = 0; !admin.hello().isWritablePrimary; waitedMs += 250) {
  if (waitedMs > 120_000) throw new Error(`${MONGODB_MEMBER} failed to become primary within 120 s`);
  sleep(250);
}

try {
  admin.createUser({ user: 'root', pwd: MONGODB_ROOT_PASSWORD, roles: ['root'] });
} catch (error) {
  // Once a user exists, MongoDB requires authentication.
  if (error.codeName !== 'Unauthorized') throw error;
}
admin.auth('root', MONGODB_ROOT_PASSWORD);

// `doctor` reads the server's file limit and kernel, and `backup` its snapshot window.
const role = 'readServerSettings';
const privileges = [{ resource: { cluster: true }, actions: ['hostInfo', 'getParameter'] }];
if (!admin.getRole(role)) admin.createRole({ role, privileges, roles: [] });

const store = db.getSiblingDB('perennial');
const account = { pwd: MONGODB_PASSWORD, roles: ['readWrite', { role, db: 'admin' }] };
if (store.getUser('perennial')) store.updateUser('perennial', account);
else store.createUser({ user: 'perennial', ...account });
print('replica set and users: in place');
