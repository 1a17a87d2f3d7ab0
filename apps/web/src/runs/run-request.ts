import { propertiesOf, uncheckedRequest, type RunRequest as RunbookRequest } from '@steward/contracts'
import type { planSearch } from '../routes/index.ts'
import { endsWithSignInDetails } from './sign-in-details.ts'

/** `continues`: the run whose remainder this is. */
export type RunRequest = RunbookRequest & { continues?: number }

type PowerOfMany = 'start' | 'shutdown' | 'reboot' | 'stop'

/** Bulk actions that need one extra value, which is the same for all guests. */
type WithWord = 'snapshot' | 'backup' | 'migrate'
const withWord: Readonly<Record<WithWord, (vmid: number, word: string) => RunRequest>> = {
  snapshot: (vmid, name) => ({ runbook: 'guest-snapshot', input: { vmid, name } }),
  backup: (vmid, storage) => ({ runbook: 'guest-backup', input: { vmid, storage } }),
  migrate: (vmid, target) => ({ runbook: 'guest-migrate', input: { vmid, target } }),
}
const isWithWord = (action: string): action is WithWord => Object.hasOwn(withWord, action)

/** The most guests in a bulk run. PVE and Steward could handle more, but the plan would be too long to read. */
export const maxBulkGuests = 1000

/** Bulk actions that are runbooks of their own and need no extra value. */
const plain = {
  // The names are part of the plan's URL.
  rescue: (vmid: number): RunRequest => ({ runbook: 'guest-rescue', input: { vmid, after: 'off' } }),
  'clear-lock': (vmid: number): RunRequest => ({ runbook: 'guest-clear-lock', input: { vmid } }),
} as const
type PlainOfMany = keyof typeof plain
const isPlain = (action: string): action is PlainOfMany => Object.hasOwn(plain, action)

type Search = ReturnType<typeof planSearch>

/** The search parameters for the plan of one runbook with its input. */
export const toPlanSearch = ({ runbook, input, continues }: RunRequest): Search => ({
  runbook,
  input: JSON.stringify(input),
  ...(continues !== undefined && { continues: String(continues) }),
})

/** The search parameters for a bulk action, kept short because hundreds of guests must fit into a URL. */
export const bulkPlanSearch = (
  action: PowerOfMany | PlainOfMany | WithWord,
  vmids: readonly number[],
  word?: string,
): Search => ({
  runbook: 'many',
  action,
  guests: vmids.join('.'),
  ...(word === undefined ? {} : { word }),
})

/** Parses a plan's search parameters; null if they name nothing that can be planned. The server validates the rest. */
export function toRunRequest({
  runbook,
  input,
  action,
  guests,
  perNode,
  word = '',
  continues,
}: Search): RunRequest | null {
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
    const request = uncheckedRequest({ runbook, input: JSON.parse(input ?? '') })
    if (setsPassword(request)) return null
    return Number(continues) > 0 ? { ...request, continues: Number(continues) } : request
  } catch {
    return null
  }
}

/** A password in a URL is known to the link's author. Forms only put a reference to the password there. */
function setsPassword({ runbook, input }: { runbook: string; input: unknown }): boolean {
  const { password, runs } = propertiesOf(input)
  return Array.isArray(runs) && runbook === 'many'
    ? runs.some(setsPassword)
    : typeof password === 'string' && endsWithSignInDetails(uncheckedRequest({ runbook, input }))
}

/**
 * Creates the idempotency key for one press of the start button. `randomUUID` is unavailable over plain HTTP, which
 * many homes use.
 */
export const newIdempotencyKey = (): string =>
  [...crypto.getRandomValues(new Uint8Array(16))].map((byte) => byte.toString(16).padStart(2, '0')).join('')
