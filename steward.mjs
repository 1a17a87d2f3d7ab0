#!/usr/bin/env node
// Starts the command `steward`. Plain JavaScript, because an old Node must be able to say that it is too old.
// This file is part of the bundle, and is the command of a package that was made of the sources.
import { spawn } from 'node:child_process'
import { existsSync } from 'node:fs'
import { constants, totalmem } from 'node:os'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'

const needed = 26
const here = dirname(fileURLToPath(import.meta.url))

const node = process.execPath
if (Number(process.versions.node.split('.')[0]) < needed) {
  process.stderr.write(
    `Steward needs Node ${needed} or newer here, and this is Node ${process.versions.node}. Install it from https://nodejs.org and try again.\n`,
  )
  process.exit(1)
}

/** The folder of the bundle: beside this file, in a clone, or, for an install from a git address, built now. */
async function findBundle() {
  const built = [here, join(here, 'dist/steward')].find((folder) => existsSync(join(folder, 'lib/steward.js')))
  if (built !== undefined) return built
  const { buildOnce } = await import('./tools/build-once.mjs')
  return buildOnce()
}

/** The heap may take half of the memory of the machine or its container, unless the owner has set a size. */
function heapFlags() {
  // A flag on the command line would win over NODE_OPTIONS.
  if (/--max[-_](old[-_]space|heap)[-_]size/.test(process.env.NODE_OPTIONS ?? '')) return []
  const given = process.env.STEWARD_HEAP_MIB?.trim() ?? ''
  if (given !== '' && !(/^\d{1,6}$/.test(given) && Number(given) >= 128)) {
    process.stderr.write(`STEWARD_HEAP_MIB is "${given}". It must be a number of MiB, at least 128, such as 1024.\n`)
    process.exit(1)
  }
  // Without a cgroup limit this is 0, undefined or huge, depending on Node's version.
  const availableMib = Math.min(totalmem(), process.constrainedMemory?.() || Infinity) / 1024 ** 2
  const mib = given === '' ? Math.min(Math.max(Math.floor(availableMib / 2), 256), 4096) : Number(given)
  return [`--max-old-space-size=${mib}`]
}

const [, , command = 'serve'] = process.argv
const isServer = command === 'serve' || command.startsWith('-')
// Garbage is collected more often, so that the server's memory stays small.
const frugal = ['--max-semi-space-size=4', '--heap-growing-percent=25', '--no-sparkplug']
const flags = isServer ? [...frugal, ...heapFlags()] : []
// Otherwise glibc keeps freed memory for each thread, which is 7 MB here, and that of large replies from PVE.
const env = isServer ? { MALLOC_ARENA_MAX: '1', MALLOC_MMAP_THRESHOLD_: '131072', ...process.env } : process.env
const bundle = await findBundle()
if (bundle === null) process.exit(1)
const args = [...flags, join(bundle, 'lib/steward.js'), ...process.argv.slice(2)]

// Where possible it takes the place of this process, so that no second one waits.
if (process.platform !== 'win32') process.execve(node, [node, ...args], env)
const child = spawn(node, args, { stdio: 'inherit', env })
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => child.kill(signal))
child.on('exit', (code, signal) => process.exit(code ?? 128 + (constants.signals[signal] ?? 0)))
