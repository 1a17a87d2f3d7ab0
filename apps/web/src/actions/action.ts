import type { FindingRow, NodeRow, StorageRow, RunbookId } from '@steward/contracts'
import type { LinkOptions } from '@tanstack/react-router'
import type { T } from '../messages/index.ts'
import type { RunRequest } from '../runs/index.ts'
import type { IconName } from '../ui/index.ts'

/** `start` runs at once if its plan is harmless, `confirm` always shows the plan, and `choices` is a submenu. */
export type Target =
  | { start: RunRequest }
  | { confirm: RunRequest }
  | { link: LinkOptions }
  | { url: string }
  | { choices: readonly { label: string; target: Target }[] }

export type ActionGroup = 'power' | 'backup' | 'change' | 'rare'

/** One thing that can be done with an object. Heads, menus, rows and search all show these. */
export type Action = {
  id: string
  label: string
  icon: IconName
  group: ActionGroup
  /** A button in the object's head. `fix` ends a problem of the object. */
  head?: 'usual' | 'fix'
  hint?: string
  /** Why it is not possible now. */
  off: string | null
  target: Target
}

/** All that the lists of actions depend on. */
export type ActionContext = {
  t: T
  cluster: string
  /** The runbooks that the user may use. */
  offered: ReadonlySet<RunbookId>
  isSignedIn: boolean
  /** The user only sees their own guests. */
  hasOwnGuests: boolean
  mayOpenConsole: boolean
  mayOpenShell: boolean
  nodes: readonly NodeRow[]
  storages: readonly StorageRow[]
  findingsOf: (guest: { id: string }) => readonly FindingRow[]
  isShutdownOverdue: (vmid: string) => boolean
  /** PVE's own page of an object, or why there is none. */
  pvePage: (node: string, id: string) => { url: string } | { off: string }
}

/** Why the user may not use a runbook. Its plan checks the permissions on the object itself. */
export function whyForbidden({ t, isSignedIn, offered }: ActionContext, runbook: RunbookId): string | null {
  if (!isSignedIn) return t('actions:off-signed-out')
  return offered.has(runbook) ? null : t('actions:off-forbidden')
}

export function openInPve({ t, pvePage }: ActionContext, node: string, id: string): Action {
  const page = pvePage(node, id)
  const action = { id: 'open-pve', label: t('actions:open-pve'), icon: 'out', group: 'rare' } as const
  return 'url' in page ? { ...action, off: null, target: page } : { ...action, off: page.off, target: { choices: [] } }
}

const inHeadAtMost = 3

/** The fix comes first, and is never the one that has no room. */
export const inHead = (actions: readonly Action[]): Action[] =>
  [...actions.filter(({ head }) => head === 'fix'), ...actions.filter(({ head }) => head === 'usual')].slice(
    0,
    inHeadAtMost,
  )
