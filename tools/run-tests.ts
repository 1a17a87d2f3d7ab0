import { join } from 'node:path'
import { parseCLI, startVitest } from 'vitest/node'
import { compileCacheDirectory } from '@steward/testing/compile-cache'
import { bundleSimulator } from './testing/bundle-simulator.ts'
import { createTempDirectory } from './testing/temp-directory.ts'

process.env['STEWARD_TEST_SIMULATOR'] = await bundleSimulator()
process.env['NODE_COMPILE_CACHE'] = compileCacheDirectory
// OpenSSL reads its configuration at process start, so it is set here for the workers rather than in Vitest's
// configuration.
process.env['OPENSSL_CONF'] = join(import.meta.dirname, 'testing/tls.cnf')
process.env['TMPDIR'] = createTempDirectory()

const args = process.argv.slice(2)
const { filter, options } = parseCLI(['vitest', ...(args[0] === 'related' ? [...args, '--run'] : ['run', ...args])])
// A name finds its tests in either tier.
const names = filter.flatMap((name) => [name, name.replace(/(?:\.attack|\.isolated)?\.test\b/, '.slow$&')])

const vitest = await startVitest('test', [...new Set(names)], options)
await vitest.close()
