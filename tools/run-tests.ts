import { chmodSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { parseCLI, startVitest } from 'vitest/node'

// OpenSSL reads its settings when a process starts, so they are set here for the workers and not in Vitest's own file.
process.env['OPENSSL_CONF'] = join(import.meta.dirname, 'testing/tls.cnf')
// Whatever tests leave behind goes with this folder. Programs that drop root's rights need to write there too.
const folder = mkdtempSync(join(tmpdir(), 'steward-tests-'))
chmodSync(folder, 0o1777)
process.env['TMPDIR'] = folder
process.on('exit', () => rmSync(folder, { recursive: true, force: true }))

const { filter, options } = parseCLI(['vitest', 'run', ...process.argv.slice(2)])

const vitest = await startVitest('test', filter, options)
await vitest.close()
