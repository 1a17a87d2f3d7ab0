import { decodeTextFile } from '@steward/contracts'
import { isPublicKey } from '@steward/runbooks/forms'

export type KeyFileProblem =
  | { kind: 'encoding' | 'none' }
  | { kind: 'ssh2'; file: string }
  | { kind: 'skipped'; file: string; line: number }

/** The keys in a `.pub` file or `authorized_keys`, and what was left out. Nothing of a private key is returned. */
export function readKeyFile(file: string, bytes: Uint8Array): { keys: string[]; problems: KeyFileProblem[] } {
  const text = decodeTextFile(bytes)
  if (text === null) return { keys: [], problems: [{ kind: 'encoding' }] }
  const lines = text.split(/\r\n?|\n/).map((line) => line.trim())
  const keys = lines.filter(isPublicKey)
  if (keys.length === 0)
    return {
      keys,
      problems: [text.includes('---- BEGIN SSH2 PUBLIC KEY ----') ? { kind: 'ssh2', file } : { kind: 'none' }],
    }
  const problems = lines.flatMap((line, index): KeyFileProblem[] =>
    line === '' || line.startsWith('#') || isPublicKey(line) ? [] : [{ kind: 'skipped', file, line: index + 1 }],
  )
  return { keys, problems }
}
