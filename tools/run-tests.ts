import { chmodSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { parseCLI, startVitest } from 'vitest/node'
import { compileCacheDirectory } from '@steward/testing/compile-cache'

process.env['NODE_COMPILE_CACHE'] = compileCacheDirectory
// OpenSSL reads its configuration at process start, so it is set here for the workers rather than in Vitest's
// configuration.
process.env['OPENSSL_CONF'] = join(import.meta.dirname, 'testing/tls.cnf')
// Deleting this directory removes whatever the tests leave behind. Programs that drop root privileges must be able to
// write to it too.
const folder = mkdtempSync(join(tmpdir(), 'steward-tests-'))
chmodSync(folder, 0o1777)
process.env['TMPDIR'] = folder
process.on('exit', () => rmSync(folder, { recursive: true, force: true }))

const { filter, options } = parseCLI(['vitest', 'run', ...process.argv.slice(2)])

const vitest = await startVitest('test', filter, options)
await vitest.close()
