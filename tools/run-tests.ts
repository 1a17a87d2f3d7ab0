import { join } from 'node:path'
import { parseCLI, startVitest } from 'vitest/node'

// OpenSSL reads its settings when a process starts, so they are set here for the workers and not in Vitest's own file.
process.env['OPENSSL_CONF'] = join(import.meta.dirname, 'test-tls.cnf')
const { filter, options } = parseCLI(['vitest', 'run', ...process.argv.slice(2)])

const vitest = await startVitest('test', filter, options)
await vitest.close()
