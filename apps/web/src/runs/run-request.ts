import { uncheckedRequest, type RunRequest } from '@steward/contracts'
import type { planSearch } from '../routes/index.ts'

export type { RunRequest }

type PowerOfMany = 'start' | 'shutdown' | 'reboot' | 'stop'

/** Further actions for many guests. Each needs one value that is the same for all of them. */
type WithWord = 'snapshot' | 'backup' | 'migrate'
const withWord: Readonly<Record<WithWord, (vmid: number, word: string) => RunRequest>> = {
  snapshot: (vmid, name) => ({ runbook: 'guest-snapshot', input: { vmid, name } }),
  backup: (vmid, storage) => ({ runbook: 'guest-backup', input: { vmid, storage } }),
  migrate: (vmid, target) => ({ runbook: 'guest-migrate', input: { vmid, target } }),
}
const isWithWord = (action: string): action is WithWord => Object.hasOwn(withWord, action)

/** PVE and Steward could do more, but the plan would be too long to read. */
export const manyAtMost = 1000

/** Acts for many that are runbooks of their own and need no word. */
const plain = {
  // The names are part of the plan's address.
  rescue: (vmid: number): RunRequest => ({ runbook: 'guest-rescue', input: { vmid, after: 'off' } }),
  'clear-lock': (vmid: number): RunRequest => ({ runbook: 'guest-clear-lock', input: { vmid } }),
} as const
type PlainOfMany = keyof typeof plain
const isPlain = (action: string): action is PlainOfMany => Object.hasOwn(plain, action)

type Search = ReturnType<typeof planSearch>

/** One runbook with its input. */
export const toSearch = ({ runbook, input }: RunRequest): Search => ({ runbook, input: JSON.stringify(input) })

/** One act for many guests, short: hundreds of them must fit into an address. */
export const manySearch = (
  action: PowerOfMany | PlainOfMany | WithWord,
  vmids: readonly number[],
  word?: string,
): Search => ({
  runbook: 'many',
  action,
  guests: vmids.join('.'),
  ...(word === undefined ? {} : { word }),
})

/** Reads an address back; null when it names nothing that could be planned. The server checks the rest. */
export function toRunRequest({ runbook, input, action, guests, perNode, word = '' }: Search): RunRequest | null {
  if (runbook === undefined) return null
  if (runbook === 'many' && action !== undefined && guests !== undefined) {
    const vmids = guests.split('.').map(Number)
    if (vmids.some((vmid) => !Number.isSafeInteger(vmid) || vmid < 100)) return null
    const toRun = isWithWord(action)
      ? (vmid: number) => withWord[action](vmid, word)
      : isPlain(action)
        ? plain[action]
        : (vmid: number) => ({ runbook: 'guest-power', input: { vmid, action } })
    const runs = vmids.map((vmid) => toRun(vmid))
    const atATime = Number(perNode)
    return uncheckedRequest({ runbook, input: { runs, ...(atATime >= 1 ? { perNode: atATime } : {}) } })
  }
  try {
    return uncheckedRequest({ runbook, input: JSON.parse(input ?? '') })
  } catch {
    return null
  }
}

/**
 * A key for one press of the button. Over plain http, as in many homes, there is no `randomUUID`, but there is
 * randomness.
 */
export const newKey = (): string =>
  [...crypto.getRandomValues(new Uint8Array(16))].map((byte) => byte.toString(16).padStart(2, '0')).join('')
