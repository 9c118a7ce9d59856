/** The checks of this machine and of MongoDB's. */
import { execFileSync } from 'node:child_process';
import { release } from 'node:os';
import { openPrinter } from '@perennial/report-layout/page/printer';
import type { ServerHost } from '@perennial/store/platform/local/server-host';
import { type Finding, failed, messageOf, ok, warning } from './finding.ts';

/** A restore keeps about 1,200 files open, and each connection is another. */
const minOpenFiles = 4_096;

/** A warning, because an account with only `readWrite` is supported and must not change the exit code. */
const notReported = (what: string, advice: string): Finding =>
  warning(
    `not checked: MongoDB does not report its ${what} to this account`,
    `grant the account the privilege hostInfo, or check on MongoDB's machine that ${advice}`,
  );

const ownFileLimit = (): number =>
  Number(execFileSync('/bin/sh', ['-c', 'ulimit -n'], { encoding: 'utf8' }).replace('unlimited', 'Infinity'));

export const checkOpenFiles = (server: ServerHost | undefined, own: number = ownFileLimit()): Finding => {
  const remedy =
    'raise the limit to 64000 (Compose: ulimits.nofile; systemd: LimitNOFILE; a shell: ulimit -n), then restart';
  const limit = server?.maxOpenFiles;
  if (limit !== undefined && limit < minOpenFiles)
    return failed(`MongoDB may open only ${limit} files, so a restore can crash it`, remedy);
  if (own < minOpenFiles) return failed(`Perennial may open only ${own} files`, remedy);
  if (limit === undefined) return notReported('file limit', 'mongod may open 64000 files');
  return ok(`MongoDB may open ${limit} files, and Perennial ${own}`);
};

/** Linux 6.19 to 7.0.13 are incompatible with MongoDB 8's memory allocator (SERVER-121912). */
export const breaksMongoDb8 = (kernel: string): boolean => /^(6\.19|7\.0\.(\d|1[0-3]))(?!\d)/.test(kernel);

const kernelWarning = (subject: string, kernel: string): Finding =>
  warning(
    `${subject} runs Linux ${kernel}, on which MongoDB 8 can crash or refuse to start`,
    "install kernel 7.0.14 or newer on MongoDB's machine, or use MongoDB 7.0",
  );

export const checkKernel = (server: ServerHost | undefined): Finding => {
  if (!server?.kernel) return notReported('kernel', '`uname -r` is not between 6.19 and 7.0.13');
  if (Number.parseInt(server.version, 10) >= 8 && breaksMongoDb8(server.kernel))
    return kernelWarning("MongoDB's machine", server.kernel);
  return ok(`MongoDB ${server.version} on Linux ${server.kernel}`);
};

/** This machine's kernel may be the reason why MongoDB could not be asked. */
export const orOwnKernel = (finding: Finding, kernel: string = release()): Finding =>
  finding.status === 'unknown' && breaksMongoDb8(kernel) ? kernelWarning('this machine', kernel) : finding;

export const checkPdf = async (executable: string | undefined): Promise<Finding> => {
  const printer = openPrinter(executable);
  try {
    const { byteLength } = await printer.print('<p>Perennial</p>');
    return ok(`printed a test page of ${byteLength} bytes`, `${byteLength}`);
  } catch (error) {
    return failed(
      `failed to print a PDF: ${messageOf(error).split('\n')[0]}`,
      'set CHROMIUM_PATH to a Chrome or Chromium on this machine; the included one needs Linux x64, libnss3, libexpat1 and a font',
    );
  } finally {
    await printer.close();
  }
};
