import { chmodSync, mkdtempSync, readFileSync, rmSync, statfsSync } from 'node:fs'
import { freemem, tmpdir } from 'node:os'
import { join } from 'node:path'

const inMemory = '/dev/shm'
const minFreeBytes = 6 * 1024 ** 3

/** In containers it is usually small, and cannot hold programs. */
function canUseMemory(): boolean {
  if (process.platform !== 'linux' || process.env['TMPDIR']) return false
  const mount = readFileSync('/proc/mounts', 'utf8')
    .split('\n')
    .findLast((line) => line.includes(` ${inMemory} tmpfs rw`))
  if (mount === undefined || mount.includes('noexec')) return false
  const { bavail, bsize } = statfsSync(inMemory)
  return Math.min(bavail * bsize, freemem()) > minFreeBytes
}

/**
 * A directory for the tests' files, deleted on exit with whatever they leave behind. It is in memory if possible:
 * every server has a database, and every simulated shell command rewrites its node's files.
 */
export function createTempDirectory(): string {
  const directory = mkdtempSync(join(canUseMemory() ? inMemory : tmpdir(), 'steward-tests-'))
  // Programs that drop root privileges write to it too.
  chmodSync(directory, 0o1777)
  process.on('exit', () => rmSync(directory, { recursive: true, force: true }))
  return directory
}
