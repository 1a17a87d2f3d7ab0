import type { ConfigValues } from './config.ts'

/**
 * Parses a guest's configuration file, which has `key: value` on each line. Comments hold the guest's notes, and lines
 * after a `[section]` belong to snapshots or pending changes.
 */
export function parseGuestConfigFile(text: string): ConfigValues {
  const [own = ''] = text.split(/^\[/m)
  return Object.fromEntries(
    own.split(/\r?\n/).flatMap((line): [string, string][] => {
      const [, key, value] = /^([A-Za-z][\w.-]*):\s*(.*?)\s*$/.exec(line) ?? []
      return key === undefined || value === undefined ? [] : [[key, value]]
    }),
  )
}
