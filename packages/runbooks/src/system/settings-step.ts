import type { TranslatableMessage } from '@steward/contracts'
import type { StoredSettings } from '@steward/pve-format'
import { withDigest, type PveAct } from '../acts.ts'
import type { PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import type { Step } from '../step.ts'

type SettingsChange = {
  title: TranslatableMessage
  /** All settings that the call overwrites, also those that keep their values. */
  keys: readonly string[]
  from: StoredSettings
  to: StoredSettings
  read: (pve: PveReader) => Promise<StoredSettings>
  write: (settings: StoredSettings) => PveAct
  digest?: (pve: PveReader) => Promise<string | null>
  /** Why the former settings cannot be written again. */
  noUndo?: TranslatableMessage | false
}

/** Writes settings that are not an entry of a list. They are read again first, because most have no digest. */
export function settingsStep({ title, keys, from, to, read, write, digest, noUndo }: SettingsChange): Step {
  const pick = (settings: StoredSettings) => Object.fromEntries(keys.map((key) => [key, settings[key] ?? null]))
  const differing = (a: StoredSettings, b: StoredSettings) => keys.filter((key) => a[key] !== b[key])
  const verify = (expected: StoredSettings) => async (pve: PveReader) => {
    const wrong = differing(await read(pve), expected)
    return wrong.length === 0 ? null : say('config.not-so', { keys: wrong.join(', ') })
  }
  const changed = differing(from, to)
  return {
    id: 'write',
    title,
    act: changed.length > 0 ? write(to) : null,
    change: changed.map((what) => ({ what, from: from[what] ?? null, to: to[what] ?? null })),
    assumes: pick(from),
    ...(digest && { digest }),
    isAlreadyDone: async (pve) => (await verify(to)(pve)) === null,
    guard: async (pve) => (differing(await read(pve), from).length === 0 ? null : say('system.changed')),
    verify: verify(to),
    atomic: true,
    undo: noUndo
      ? { notPossible: noUndo }
      : {
          says: say('config.undo'),
          act: (_, current) => withDigest(write(from), current),
          verify: verify(from),
          overwrites: {
            now: async (pve) => pick(await read(pve)),
            wrote: pick(to),
            back: () => pick(from),
            ...(digest && { digest }),
          },
        },
  }
}
