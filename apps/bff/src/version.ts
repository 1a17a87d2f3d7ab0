import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import manifest from '../../../package.json' with { type: 'json' }

export const { version } = manifest

/** The bundler writes this into the code; each build has its own `hash`. */
declare const STEWARD_BUILD: { hash: string } | undefined

/** tools/bundle.ts writes this file beside the code; tools/packaging/release.ts explains the fields. */
const readRelease = (): { stamp: string; committedAt: number; repository: string | null; image: string | null } =>
  JSON.parse(readFileSync(join(import.meta.dirname, 'release.json'), 'utf8'))

/** Null when running from source. */
export const build = typeof STEWARD_BUILD === 'undefined' ? null : { ...STEWARD_BUILD, ...readRelease() }

/**
 * Distinguishes installed packages, including two with the same code. An update to one of them that made no copy of the
 * data would be rolled back to the copy of the update before it.
 */
export const buildId = (of = build): string | undefined => (of ? `${of.hash}-${of.stamp}` : undefined)
