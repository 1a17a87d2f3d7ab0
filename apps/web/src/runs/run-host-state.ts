import type { GuestRow, RunbookId } from '@steward/contracts'
import { useSyncExternalStore } from 'react'
import type { RunRequest } from './run-request.ts'

export type PendingConfirmation = { cluster: string; request: RunRequest; title: string }
export type FollowedRun = { cluster: string; id: number }
/** The form of a change of one guest. `main` are the fields that are not folded. */
export type FormRequest = {
  runbook: RunbookId
  guest: GuestRow
  main: readonly string[]
  /** The result is something to pass on or to sign in to, which only its page shows. */
  opensResult?: true
}
type State = {
  form: { cluster: string; request: FormRequest; label: string } | null
  asked: PendingConfirmation | null
  followed: readonly FollowedRun[]
  isRunExpected: boolean
}

const maxFollowed = 3

let state: State = { form: null, asked: null, followed: [], isRunExpected: false }
const listeners = new Set<() => void>()

function change(next: Partial<State>): void {
  state = { ...state, ...next }
  for (const listener of listeners) listener()
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener)
  return () => listeners.delete(listener)
}

/** The open confirmation and the runs in the progress bar. Both outlast the row or menu that they came from. */
export const useRunHostState = (): State => useSyncExternalStore(subscribe, () => state)

/** Opens the plan in a dialog. `title` is shown until the plan has arrived. */
export const confirmRun = (cluster: string, request: RunRequest, title: string): void =>
  change({ asked: { cluster, request, title } })

/** `label` is the text of the button that starts the change. */
export const openFormDialog = (cluster: string, request: FormRequest, label: string): void =>
  change({ form: { cluster, request, label } })

export const closeConfirmation = (): void => change({ asked: null, form: null })

/** Mounts the empty progress bar. React holds back a lazy component for 300 ms, which is longer than many runs take. */
export const expectRun = (): void => change({ isRunExpected: true })

/** Shows a run in the progress bar, which stays when the page changes. */
export const followRun = (cluster: string, id: number): void =>
  change({ asked: null, followed: [...state.followed, { cluster, id }].slice(-maxFollowed) })

export const unfollowRun = (run: FollowedRun): void =>
  change({ followed: state.followed.filter((other) => other !== run) })
