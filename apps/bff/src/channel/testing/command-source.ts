import { createHash } from 'node:crypto'
import { dispatcherArguments } from '@steward/runbooks'
import { sampleCommands } from './node.ts'

/** A function or a variable of the dispatcher, or a part of its entry point, begins with such a line. */
const partStart = /^(?=[a-z_0-9]+(?:\(\)|=)|if \[ "\$\{1-\}" = |\[ -n "\$asked" \])/m
const partName = /^(?:([a-z_0-9]+)(?:\(\)|=)|if \[ "\$\{1-\}" = ([a-z-]+))/

type GuestScriptOf = (command: string) => string

/**
 * A fingerprint of each command's source: its lines in the list, and every function and variable that they reach, without
 * comments. It is null for a command that this dispatcher lacks.
 */
export function fingerprintCommands(dispatcher: string, guestScriptOf: GuestScriptOf): Record<string, string | null> {
  const own = dispatcher.replaceAll(/<<'(STEWARD_\w+)'\n[^]*?\n\1\n/g, '<<$1\n')
  const [head = '', list = ''] = own.split(/^case \$asked in\n/m)
  const parts = Map.groupBy(head.split(partStart), (part) => partName.exec(part)?.slice(1).find(Boolean))
  const rows = [...list.matchAll(/^ {2}'([^']+)'(\*?)\) .*/gm)]

  function fingerprint(name: string, lines: readonly string[]): string | null {
    const found = lines.map((line) =>
      rows.find(([, words = '', more]) => (more ? line.startsWith(words) : line === words)),
    )
    if (found.includes(undefined)) return null
    const reached = new Set(found.map((row) => row?.[0] ?? ''))
    for (const text of reached)
      for (const word of text.match(/[a-z_0-9-]+/g) ?? [])
        for (const part of parts.get(word) ?? []) reached.add(withoutComments(part))
    const source = [...reached]
      .toSorted()
      .join('')
      .replace('<<STEWARD_GUEST', () => withoutComments(guestScriptOf(name)))
    return createHash('sha256').update(source).digest('hex').slice(0, 8)
  }

  return Object.fromEntries(
    Object.entries(sampleCommands).map(([name, samples]) => [
      name,
      fingerprint(
        name,
        samples.map((command) => dispatcherArguments(command).join(' ')),
      ),
    ]),
  )
}

const withoutComments = (text: string): string => text.replaceAll(/^ *(?:#.*)?\n/gm, '')
