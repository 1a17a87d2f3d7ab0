import { execFileSync } from 'node:child_process'
import { mkdirSync } from 'node:fs'
import { sha256 } from './checksums.ts'

type Options = { version: string; architecture: string; to: string; mirror?: string | undefined }

/**
 * Downloads the Node project's official build, verifies its published checksum, and unpacks `bin/node` and `LICENSE`
 * into `to`.
 */
export async function fetchOfficialNode({
  version,
  architecture,
  to,
  mirror = 'https://nodejs.org/dist',
}: Options): Promise<void> {
  const name = `node-v${version}-linux-${architecture}`
  const file = `${name}.tar.gz`
  const list = (await download(`${mirror}/v${version}/SHASUMS256.txt`)).toString()
  const expected = list
    .split('\n')
    .find((line) => line.endsWith(`  ${file}`))
    ?.slice(0, 64)
  if (expected === undefined) throw new Error(`SHASUMS256.txt of Node ${version} does not list ${file}.`)
  const archive = await download(`${mirror}/v${version}/${file}`)
  if (sha256(archive) !== expected) throw new Error(`The checksum of ${file} is ${sha256(archive)}, not ${expected}.`)
  mkdirSync(to, { recursive: true })
  const members = [`${name}/bin/node`, `${name}/LICENSE`]
  execFileSync('tar', ['-xzf', '-', '--strip-components=1', '-C', to, ...members], { input: archive })
}

async function download(url: string): Promise<Buffer> {
  const response = await fetch(url).catch((error: unknown) => {
    throw new Error(`Cannot reach ${url}.`, { cause: error })
  })
  if (!response.ok) throw new Error(`${url} answers ${response.status}.`)
  return Buffer.from(await response.arrayBuffer())
}
