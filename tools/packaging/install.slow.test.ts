import { execFile, spawn } from 'node:child_process'
import { globSync, mkdirSync, mkdtempSync, readdirSync, renameSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { promisify } from 'node:util'
import { afterAll, expect, test } from 'vitest'
import { killChildOnExit } from '@steward/testing/end-with-parent'
import { packOnlyBundle } from './npm-ignore.ts'

const run = promisify(execFile)
const root = join(import.meta.dirname, '../..')
const folder = mkdtempSync(join(tmpdir(), 'steward-install-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

/** The environment of the package manager that runs the tests must not leak into the one under test. */
const clean = Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^(npm|pnpm)_/i.test(name)))
const env = { ...clean, HOME: join(folder, 'home'), XDG_CACHE_HOME: join(folder, 'cache') }

/** Starts the installed demo in an empty directory, and fetches its page and one of the page's assets. */
async function openDemo(prefix: string) {
  const cwd = join(folder, 'empty')
  mkdirSync(cwd, { recursive: true })
  const demo = spawn(join(prefix, 'bin/steward'), ['demo', '--port', '0'], { cwd, env })
  killChildOnExit(demo)
  let output = ''
  demo.stderr.on('data', (chunk: Buffer) => (output += chunk.toString()))
  const url = await new Promise<string>((settle, fail) => {
    demo.stdout.on('data', (chunk: Buffer) => {
      output += chunk.toString()
      const found = /Steward is at (\S+)/.exec(output)?.[1]
      if (found !== undefined) settle(found)
    })
    demo.once('exit', () => fail(new Error(output)))
  })
  const page = await (await fetch(url)).text()
  const script = /src="(\/assets\/[^"]+\.js)"/.exec(page)?.[1] ?? ''
  const { status, headers } = await fetch(`${url}${script}`)
  const ended = new Promise((done) => demo.once('exit', done))
  demo.kill('SIGTERM')
  await ended
  return { status, type: headers.get('content-type'), left: readdirSync(cwd) }
}

const opened = { status: 200, type: 'text/javascript; charset=utf-8', left: [] }

// Building takes most of the time, so the package is made of the bundle that the first start has built.
test('Steward runs when installed from a git URL, and from the npm package of its bundle', async () => {
  const clone = join(folder, 'clone')
  await run('git', ['clone', '--quiet', root, clone])
  const fromGit = join(folder, 'from-git')
  await run('npm', ['install', '--global', '--prefix', fromGit, `git+file://${clone}`], { env })
  const installed = globSync('{apps,packages}/**/*.{ts,tsx}', { cwd: join(fromGit, 'lib/node_modules/steward') })
  expect(installed).toContain('apps/bff/src/main.ts')
  expect(installed.filter((file) => /\.test\.tsx?$/.test(file))).toEqual([])
  expect(await openDemo(fromGit)).toEqual(opened)

  const [built = ''] = readdirSync(join(env.XDG_CACHE_HOME, 'steward'))
  const bundle = join(clone, 'dist/steward')
  mkdirSync(dirname(bundle))
  renameSync(join(env.XDG_CACHE_HOME, 'steward', built), bundle)
  rmSync(join(bundle, 'node_modules'), { recursive: true, force: true })
  rmSync(fromGit, { recursive: true })
  packOnlyBundle(clone)
  const { stdout } = await run('npm', ['pack', '--json', '--pack-destination', folder], { cwd: clone, env })
  const [made]: { filename: string; entryCount: number }[] = JSON.parse(stdout)
  expect.soft(made?.entryCount).toBeLessThanOrEqual(100)
  const packed = join(folder, 'packed')
  await run('npm', ['install', '--global', '--prefix', packed, join(folder, made?.filename ?? '')], { env })
  rmSync(clone, { recursive: true })
  expect(await openDemo(packed)).toEqual(opened)
}, 900_000)
