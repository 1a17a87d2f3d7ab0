import manifest from '../package.json' with { type: 'json' }

export const { version } = manifest

/** The bundler writes this into the code; each build has its own `hash`. */
declare const STEWARD_BUILD: { hash: string; committedAt: number | null; stamp: string | null } | undefined

/** Null: the sources run without a build. */
export const build = typeof STEWARD_BUILD === 'undefined' ? null : STEWARD_BUILD
