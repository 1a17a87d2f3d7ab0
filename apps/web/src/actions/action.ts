import type { FindingRow, NodeRow, StorageRow, RunbookId } from '@steward/contracts'
import type { LinkOptions } from '@tanstack/react-router'
import type { T } from '../messages/index.ts'
import type { FormRequest, RunRequest } from '../runs/index.ts'
import type { IconName } from '../ui/index.ts'

/** `start` runs at once if its plan is harmless, `confirm` always shows the plan, and `choices` is a submenu. */
export type ActionTarget =
  | { start: RunRequest }
  | { confirm: RunRequest }
  | { dialog: FormRequest }
  | { link: LinkOptions }
  | { url: string }
  | { choices: readonly { label: string; target: ActionTarget }[] }

export type ActionGroup = 'power' | 'backup' | 'change' | 'rare'

/** An action on a guest, node or storage. Page headers, menus, list rows and search all show the same actions. */
export type Action = {
  id: string
  label: string
  icon: IconName
  group: ActionGroup
  /** Show the action as a button in the object's header. `fix` marks one that resolves a problem of the object. */
  head?: 'usual' | 'fix'
  hint?: string
  /** Menus leave the action out. */
  searchOnly?: true
  /** Why the action is disabled; null if it is available. */
  off: string | null
  target: ActionTarget
}

/** Everything that the available actions depend on. */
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
  /** The URL of an object's page in PVE's own web interface, or why there is none. */
  pvePage: (node: string, id: string) => { url: string } | { off: string }
}

/** Why the user may not use a runbook. Its plan checks the permissions on the object itself. */
export function runbookForbiddenReason({ t, isSignedIn, offered }: ActionContext, runbook: RunbookId): string | null {
  if (!isSignedIn) return t('actions:off-signed-out')
  return offered.has(runbook) ? null : t('actions:off-forbidden')
}

export function openInPveAction({ t, pvePage }: ActionContext, node: string, id: string): Action {
  const page = pvePage(node, id)
  const action = { id: 'open-pve', label: t('actions:open-pve'), icon: 'out', group: 'rare' } as const
  return 'url' in page ? { ...action, off: null, target: page } : { ...action, off: page.off, target: { choices: [] } }
}

const maxInHead = 3

/** The actions shown as header buttons. A fix comes first, so that it is never the one dropped for lack of room. */
export const headerActionsOf = (actions: readonly Action[]): Action[] =>
  [...actions.filter(({ head }) => head === 'fix'), ...actions.filter(({ head }) => head === 'usual')].slice(
    0,
    maxInHead,
  )
