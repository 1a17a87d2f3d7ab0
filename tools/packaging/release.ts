import { execFileSync } from 'node:child_process'
import { existsSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { hashSources, listSourceFiles } from './source-digest.ts'

const root = join(import.meta.dirname, '../..')

export type Release = {
  version: string
  /**
   * Identifies this build as `TIME.COUNT.HASH`. The time and the commit count sort later builds higher; both are
   * needed, because a rebase gives many commits the same time. The hash is the commit's (`g…`), or that of the sources
   * (`s…`) if they are modified or not in a clone.
   */
  stamp: string
  /** The time in the stamp, in seconds since 1970. */
  epoch: number
  /** The repository's URL; null while none is published. */
  repository: string | null
  /** The name under which release.yml publishes the image, without a tag; null for a build outside of GitHub. */
  image: string | null
}

type Manifest = { version: string; repository?: string }
type Env = Readonly<Record<string, string | undefined>>

const sources = ['apps', 'packages', 'tools', 'deploy', 'package.json', 'pnpm-lock.yaml', 'steward.mjs']

/** Reads the release information. `package.json` is the only source of the version and of the repository's URL. */
export function readRelease(folder = root, env: Env = process.env): Release {
  const manifest: Manifest = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'))
  const commit = readCommit(folder)
  const isCommitted = commit?.isClean === true
  const epoch = isCommitted ? commit.epoch : Math.max(commit?.epoch ?? 0, lastChange(folder))
  const hash = isCommitted ? `g${commit.hash}` : `s${hashSources(sources, folder).slice(0, 8)}`
  const time = new Date(epoch * 1000).toISOString().replaceAll(/\D/g, '').slice(0, 14)
  return {
    version: manifest.version,
    stamp: `${time}.${commit?.count ?? 0}.${hash}`,
    epoch,
    repository: repositoryOf(manifest, env),
    image: env['GITHUB_REPOSITORY'] ? `ghcr.io/${env['GITHUB_REPOSITORY'].toLowerCase()}` : null,
  }
}

/** Until `package.json` names a repository, builds on GitHub use the one that they run in. */
function repositoryOf({ repository }: Manifest, { GITHUB_SERVER_URL: server, GITHUB_REPOSITORY: name }: Env) {
  if (repository !== undefined) return repository.replace(/^git\+/, '').replace(/(\.git)?\/?$/, '')
  return server && name ? `${server}/${name}` : null
}

/** Reads the current commit. Returns null if the directory is not a clone, or git is missing. */
function readCommit(cwd: string): { epoch: number; hash: string; count: string; isClean: boolean } | null {
  if (!existsSync(join(cwd, '.git'))) return null
  const git = (...args: string[]) =>
    execFileSync('git', ['--no-optional-locks', ...args], { cwd, encoding: 'utf8', stdio: 'pipe' }).trim()
  try {
    const [epoch = '', hash = ''] = git('log', '-1', '--format=%ct %H').split(' ')
    const isClean = git('status', '--porcelain', '--', ...sources) === ''
    return { epoch: Number(epoch), hash: hash.slice(0, 8), count: git('rev-list', '--count', 'HEAD'), isClean }
  } catch {
    return null
  }
}

/** In an archive made by git, every file has the time of the commit. */
const lastChange = (folder: string) =>
  Math.floor(
    listSourceFiles(sources, folder).reduce((newest, file) => Math.max(newest, statSync(file).mtimeMs), 0) / 1000,
  )
