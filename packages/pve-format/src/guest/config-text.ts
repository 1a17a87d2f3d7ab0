import type { ConfigValues } from './config.ts'

/**
 * A guest's configuration in the format of its file or its backup: `key: value` on each line. Comments contain its
 * notes, and lines after a heading in brackets belong to snapshots or pending changes.
 */
export function readConfigText(text: string): ConfigValues {
  const [own = ''] = text.split(/^\[/m)
  return Object.fromEntries(
    own.split(/\r?\n/).flatMap((line): [string, string][] => {
      const [, key, value] = /^([A-Za-z][\w.-]*):\s*(.*?)\s*$/.exec(line) ?? []
      return key === undefined || value === undefined ? [] : [[key, value]]
    }),
  )
}
