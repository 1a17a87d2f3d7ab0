#!/usr/bin/env node
// Starts the command `steward` with a Node that is new enough. Plain JavaScript, because an old Node must be able to run
// this file. It is part of the bundle, and is the command of a package that was made of the sources.
import { spawn } from 'node:child_process'
import { existsSync } from 'node:fs'
import { createRequire } from 'node:module'
import { constants } from 'node:os'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'

const needed = 24
const here = dirname(fileURLToPath(import.meta.url))

/** The Node that runs this file, or the one that the package brings on Linux. */
function findNode() {
  if (Number(process.versions.node.split('.')[0]) >= needed) return process.execPath
  try {
    const manifest = createRequire(import.meta.url).resolve(`node-${process.platform}-${process.arch}/package.json`)
    const node = join(dirname(manifest), 'bin/node')
    return existsSync(node) ? node : null
  } catch {
    return null
  }
}

const node = findNode()
if (node === null) {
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
  return buildOnce(node)
}

const [, , command = 'serve'] = process.argv
const isServer = command === 'serve' || command.startsWith('-')
// Garbage is collected more often, so that the server's memory stays small.
const frugal = ['--max-semi-space-size=4', '--max-old-space-size=256', '--heap-growing-percent=25', '--no-sparkplug']
const flags = isServer ? frugal : []
// Otherwise glibc keeps freed memory for each thread, which is 7 MB here, and that of large replies from PVE.
const env = isServer ? { MALLOC_ARENA_MAX: '1', MALLOC_MMAP_THRESHOLD_: '131072', ...process.env } : process.env
const bundle = await findBundle()
if (bundle === null) process.exit(1)
const args = [...flags, join(bundle, 'lib/steward.js'), ...process.argv.slice(2)]

// Where possible it takes the place of this process, so that no second one waits.
if (process.platform !== 'win32' && typeof process.execve === 'function') process.execve(node, [node, ...args], env)
const child = spawn(node, args, { stdio: 'inherit', env })
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => child.kill(signal))
child.on('exit', (code, signal) => process.exit(code ?? 128 + (constants.signals[signal] ?? 0)))
